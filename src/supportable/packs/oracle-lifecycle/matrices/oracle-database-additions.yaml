# Made by `supportable policy import-dates`; import again instead of editing.
matrix: endoflife-oracle-database.additions
document: endoflife-oracle-database
section: releases, eoes
words: "[the day on which what is sold in addition ends]"
unlisted: fails
unlisted_why: The data gives these dates only for releases that have a paid extension.
columns: [workload.release]
rows:
  - {id: "19", workload.release: "oracle-database-19c", from: "2030-01-01", until: "2032-12-31", published: "2024-11-21"}
  - {id: "12.1", workload.release: "oracle-database-12.1", from: "2018-08-01", until: "2022-07-31", published: "2023-03-11"}
  - {id: "11.2", workload.release: "oracle-database-11.2", from: "2015-02-01", until: "2020-12-31", published: "2023-03-11"}
  - {id: "11.1", workload.release: "oracle-database-11.1", from: "2012-09-01", until: "2015-08-31", published: "2023-03-11"}
  - {id: "10.2", workload.release: "oracle-database-10.2", from: "2010-08-01", until: "2015-07-31", published: "2023-03-11"}
