# Made by `supportable policy import-dates`; import again instead of editing.
matrix: endoflife-mysql.releases
document: endoflife-mysql
section: releases
words: "[the day its support ends, as the data says]"
unlisted: unknown
unlisted_why: The data may be incomplete, so an unlisted release may still be supported.
columns: [workload.release]
rows:
  - {id: "9.7", workload.release: "mysql-9.7", until: "2034-04-21", published: "2026-04-23"}
  - {id: "8.4", workload.release: "mysql-8.4", until: "2032-04-30", published: "2024-05-02"}
  - {id: "8.0", workload.release: "mysql-8.0", until: "2026-04-30", published: "2021-05-12"}
  - {id: "5.7", workload.release: "mysql-5.7", until: "2023-10-31", published: "2021-05-12"}
  - {id: "5.6", workload.release: "mysql-5.6", until: "2021-02-28", published: "2021-05-12"}
