# Made by `supportable policy import-dates`; import again instead of editing.
matrix: endoflife-mariadb.not-out
document: endoflife-mariadb
section: releases, releaseDate
words: "[the day on which each release came out]"
unlisted: fails
unlisted_why: An unlisted release is already available, or belongs to another product.
after_until: lapses
columns: [workload.release]
rows:
  - {id: "12.3", workload.release: "mariadb-12.3", until: "2026-05-27"}
  - {id: "12.2", workload.release: "mariadb-12.2", until: "2026-02-12"}
  - {id: "12.1", workload.release: "mariadb-12.1", until: "2025-11-17"}
  - {id: "12.0", workload.release: "mariadb-12.0", until: "2025-08-06"}
  - {id: "11.8", workload.release: "mariadb-11.8", until: "2025-06-03"}
  - {id: "11.7", workload.release: "mariadb-11.7", until: "2025-02-11"}
  - {id: "11.6", workload.release: "mariadb-11.6", until: "2024-11-12"}
  - {id: "11.5", workload.release: "mariadb-11.5", until: "2024-08-13"}
  - {id: "11.4", workload.release: "mariadb-11.4", until: "2024-05-28"}
  - {id: "11.3", workload.release: "mariadb-11.3", until: "2024-02-15"}
  - {id: "11.2", workload.release: "mariadb-11.2", until: "2023-11-20"}
  - {id: "11.1", workload.release: "mariadb-11.1", until: "2023-08-20"}
  - {id: "11.0", workload.release: "mariadb-11.0", until: "2023-06-05"}
  - {id: "10.11", workload.release: "mariadb-10.11", until: "2023-02-15"}
  - {id: "10.10", workload.release: "mariadb-10.10", until: "2022-11-06"}
  - {id: "10.9", workload.release: "mariadb-10.9", until: "2022-08-14"}
  - {id: "10.8", workload.release: "mariadb-10.8", until: "2022-05-19"}
  - {id: "10.7", workload.release: "mariadb-10.7", until: "2022-02-07"}
  - {id: "10.6", workload.release: "mariadb-10.6", until: "2021-07-05"}
  - {id: "10.5", workload.release: "mariadb-10.5", until: "2020-06-23"}
  - {id: "10.4", workload.release: "mariadb-10.4", until: "2019-06-17"}
  - {id: "10.3", workload.release: "mariadb-10.3", until: "2018-05-24"}
  - {id: "10.2", workload.release: "mariadb-10.2", until: "2017-05-22"}
  - {id: "10.1", workload.release: "mariadb-10.1", until: "2015-10-16"}
  - {id: "10.0", workload.release: "mariadb-10.0", until: "2014-03-30"}
  - {id: "5.5", workload.release: "mariadb-5.5", until: "2012-04-10"}
