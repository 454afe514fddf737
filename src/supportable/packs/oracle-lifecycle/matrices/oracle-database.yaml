# Made by `supportable policy import-dates`; import again instead of editing.
matrix: endoflife-oracle-database.releases
document: endoflife-oracle-database
section: releases
words: "[the day its support ends, as the data says]"
unlisted: unknown
unlisted_why: The data may be incomplete, so an unlisted release may still be supported.
columns: [workload.release]
rows:
  - {id: "23", workload.release: "oracle-database-26ai", until: "2031-12-31", published: "2024-12-04"}
  - {id: "21", workload.release: "oracle-database-21c", until: "2027-07-31", published: "2024-11-04"}
  - {id: "19", workload.release: "oracle-database-19c", until: "2029-12-31", published: "2024-11-21"}
  - {id: "18", workload.release: "oracle-database-18c", until: "2021-06-30", published: "2023-03-11"}
  - {id: "12.2", workload.release: "oracle-database-12.2", until: "2022-03-31", published: "2023-03-11"}
  - {id: "12.1", workload.release: "oracle-database-12.1", until: "2018-07-31", published: "2023-03-11"}
  - {id: "11.2", workload.release: "oracle-database-11.2", until: "2015-01-31", published: "2023-03-11"}
  - {id: "11.1", workload.release: "oracle-database-11.1", until: "2012-08-31", published: "2023-03-11"}
  - {id: "10.2", workload.release: "oracle-database-10.2", until: "2010-07-31", published: "2023-03-11"}
