# Made by `supportable policy import-dates`; import again instead of editing.
matrix: endoflife-postgresql.releases
document: endoflife-postgresql
section: releases
words: "[the day its support ends, as the data says]"
unlisted: unknown
unlisted_why: The data may be incomplete, so an unlisted release may still be supported.
columns: [workload.release]
rows:
  - {id: "18", workload.release: "postgresql-18", until: "2030-11-14", published: "2025-09-26"}
  - {id: "17", workload.release: "postgresql-17", until: "2029-11-08", published: "2024-09-26"}
  - {id: "16", workload.release: "postgresql-16", until: "2028-11-09", published: "2023-09-14"}
  - {id: "15", workload.release: "postgresql-15", until: "2027-11-11", published: "2022-10-14"}
  - {id: "14", workload.release: "postgresql-14", until: "2026-11-12", published: "2024-03-05"}
  - {id: "13", workload.release: "postgresql-13", until: "2025-11-13", published: "2020-12-02"}
  - {id: "12", workload.release: "postgresql-12", until: "2024-11-21", published: "2024-11-19"}
  - {id: "11", workload.release: "postgresql-11", until: "2023-11-09", published: "2019-05-30"}
  - {id: "10", workload.release: "postgresql-10", until: "2022-11-10", published: "2019-05-30"}
  - {id: "9.6", workload.release: "postgresql-9.6", until: "2021-11-11", published: "2019-05-30"}
  - {id: "9.5", workload.release: "postgresql-9.5", until: "2021-02-11", published: "2019-05-30"}
  - {id: "9.4", workload.release: "postgresql-9.4", until: "2020-02-13", published: "2019-05-30"}
  - {id: "9.3", workload.release: "postgresql-9.3", until: "2018-11-08", published: "2019-05-30"}
