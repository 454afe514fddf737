# Made by `supportable policy import-dates`; import again instead of editing.
matrix: endoflife-mssqlserver.additions
document: endoflife-mssqlserver
section: releases, eoes
words: "[the day on which what is sold in addition ends]"
unlisted: fails
unlisted_why: The data gives these dates only for releases that have a paid extension.
columns: [workload.release, workload.service_pack]
rows:
  - {id: "13.0-sp3-without-end", workload.release: "sql-server-2016", workload.service_pack: 3, from: "2026-07-15", published: "2021-09-16", withdrawn: "2026-04-14"}
  - {id: "13.0-sp3", workload.release: "sql-server-2016", workload.service_pack: 3, from: "2026-07-15", until: "2029-07-17", published: "2026-04-14"}
  - {id: "12.0-sp3-without-end", workload.release: "sql-server-2014", workload.service_pack: 3, from: "2024-07-10", published: "2020-02-11", withdrawn: "2024-12-17"}
  - {id: "12.0-sp3", workload.release: "sql-server-2014", workload.service_pack: 3, from: "2024-07-10", until: "2027-07-12", published: "2024-12-17"}
  - {id: "11.0-sp4-without-end", workload.release: "sql-server-2012", workload.service_pack: 4, from: "2022-07-13", published: "2020-02-11", withdrawn: "2023-01-13"}
  - {id: "11.0-sp4", workload.release: "sql-server-2012", workload.service_pack: 4, from: "2022-07-13", until: "2025-07-08", published: "2023-01-13"}
  - {id: "10.50-sp3", workload.release: "sql-server-2008-r2", workload.service_pack: 3, from: "2019-07-10", until: "2022-07-12", published: "2023-01-13"}
  - {id: "10.0-sp4", workload.release: "sql-server-2008", workload.service_pack: 4, from: "2019-07-10", until: "2022-07-12", published: "2023-02-08"}
