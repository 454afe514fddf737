# Made by `supportable policy import-dates`; import again instead of editing.
matrix: endoflife-postgresql.not-out
document: endoflife-postgresql
section: releases, releaseDate
words: "[the day on which each release came out]"
unlisted: fails
unlisted_why: An unlisted release is already available, or belongs to another product.
after_until: lapses
columns: [workload.release]
rows:
  - {id: "18", workload.release: "postgresql-18", until: "2025-09-24"}
  - {id: "17", workload.release: "postgresql-17", until: "2024-09-25"}
  - {id: "16", workload.release: "postgresql-16", until: "2023-09-13"}
  - {id: "15", workload.release: "postgresql-15", until: "2022-10-12"}
  - {id: "14", workload.release: "postgresql-14", until: "2021-09-29"}
  - {id: "13", workload.release: "postgresql-13", until: "2020-09-23"}
  - {id: "12", workload.release: "postgresql-12", until: "2019-10-02"}
  - {id: "11", workload.release: "postgresql-11", until: "2018-10-17"}
  - {id: "10", workload.release: "postgresql-10", until: "2017-10-04"}
  - {id: "9.6", workload.release: "postgresql-9.6", until: "2016-09-28"}
  - {id: "9.5", workload.release: "postgresql-9.5", until: "2016-01-06"}
  - {id: "9.4", workload.release: "postgresql-9.4", until: "2014-12-17"}
  - {id: "9.3", workload.release: "postgresql-9.3", until: "2013-09-08"}
