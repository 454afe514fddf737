# Made by `supportable policy import-dates`; import again instead of editing.
matrix: endoflife-mariadb.releases
document: endoflife-mariadb
section: releases
words: "[the day its support ends, as the data says]"
unlisted: unknown
unlisted_why: The data may be incomplete, so an unlisted release may still be supported.
columns: [workload.release]
rows:
  - {id: "12.3", workload.release: "mariadb-12.3", until: "2029-06-12", published: "2026-08-12"}
  - {id: "12.2", workload.release: "mariadb-12.2", until: "2026-05-28", published: "2026-08-02"}
  - {id: "12.1", workload.release: "mariadb-12.1", until: "2026-02-13", published: "2026-02-14"}
  - {id: "12.0", workload.release: "mariadb-12.0", until: "2025-11-18", published: "2025-11-21"}
  - {id: "11.8", workload.release: "mariadb-11.8", until: "2028-06-04", published: "2025-06-10"}
  - {id: "11.7", workload.release: "mariadb-11.7", until: "2025-05-12", published: "2025-03-10"}
  - {id: "11.6", workload.release: "mariadb-11.6", until: "2025-02-13", published: "2025-02-14"}
  - {id: "11.5", workload.release: "mariadb-11.5", until: "2024-11-21", published: "2024-11-26"}
  - {id: "11.4", workload.release: "mariadb-11.4", until: "2029-05-29", published: "2024-05-31"}
  - {id: "11.3", workload.release: "mariadb-11.3", until: "2024-05-29", published: "2024-06-12"}
  - {id: "11.2", workload.release: "mariadb-11.2", until: "2024-11-21", published: "2023-11-23"}
  - {id: "11.1", workload.release: "mariadb-11.1", until: "2024-08-21", published: "2023-08-23"}
  - {id: "11.0", workload.release: "mariadb-11.0", until: "2024-06-06", published: "2023-11-28"}
  - {id: "10.11", workload.release: "mariadb-10.11", until: "2028-02-16", published: "2023-02-22"}
  - {id: "10.10", workload.release: "mariadb-10.10", until: "2023-11-17", published: "2022-12-15"}
  - {id: "10.9", workload.release: "mariadb-10.9", until: "2023-08-22", published: "2022-08-30"}
  - {id: "10.8", workload.release: "mariadb-10.8", until: "2023-05-20", published: "2022-05-24"}
  - {id: "10.7", workload.release: "mariadb-10.7", until: "2023-02-09", published: "2023-06-08"}
  - {id: "10.6", workload.release: "mariadb-10.6", until: "2026-07-06", published: "2021-07-11"}
  - {id: "10.5", workload.release: "mariadb-10.5", until: "2025-06-24", published: "2020-08-13"}
  - {id: "10.4", workload.release: "mariadb-10.4", until: "2024-06-18", published: "2019-09-21"}
  - {id: "10.3", workload.release: "mariadb-10.3", until: "2023-05-25", published: "2019-05-30"}
  - {id: "10.2", workload.release: "mariadb-10.2", until: "2022-05-23", published: "2019-05-30"}
  - {id: "10.1", workload.release: "mariadb-10.1", until: "2020-10-17", published: "2019-05-30"}
  - {id: "10.0", workload.release: "mariadb-10.0", until: "2019-03-31", published: "2019-05-30"}
  - {id: "5.5", workload.release: "mariadb-5.5", until: "2020-04-11", published: "2019-05-30"}
