# Made by `supportable policy import-dates`; import again instead of editing.
matrix: endoflife-oracle-database.not-out
document: endoflife-oracle-database
section: releases, releaseDate
words: "[the day on which each release came out]"
unlisted: fails
unlisted_why: An unlisted release is already available, or belongs to another product.
after_until: lapses
columns: [workload.release]
rows:
  - {id: "23", workload.release: "oracle-database-26ai", until: "2023-09-18"}
  - {id: "21", workload.release: "oracle-database-21c", until: "2021-08-12"}
  - {id: "19", workload.release: "oracle-database-19c", until: "2019-04-24"}
  - {id: "18", workload.release: "oracle-database-18c", until: "2018-07-22"}
  - {id: "12.2", workload.release: "oracle-database-12.2", until: "2017-02-28"}
  - {id: "12.1", workload.release: "oracle-database-12.1", until: "2013-06-24"}
  - {id: "11.2", workload.release: "oracle-database-11.2", until: "2009-08-31"}
  - {id: "11.1", workload.release: "oracle-database-11.1", until: "2007-08-08"}
  - {id: "10.2", workload.release: "oracle-database-10.2", until: "2005-07-10"}
