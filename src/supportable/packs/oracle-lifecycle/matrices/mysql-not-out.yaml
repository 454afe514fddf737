# Made by `supportable policy import-dates`; import again instead of editing.
matrix: endoflife-mysql.not-out
document: endoflife-mysql
section: releases, releaseDate
words: "[the day on which each release came out]"
unlisted: fails
unlisted_why: An unlisted release is already available, or belongs to another product.
after_until: lapses
columns: [workload.release]
rows:
  - {id: "9.7", workload.release: "mysql-9.7", until: "2026-04-20"}
  - {id: "8.4", workload.release: "mysql-8.4", until: "2024-04-09"}
  - {id: "8.0", workload.release: "mysql-8.0", until: "2018-04-07"}
  - {id: "5.7", workload.release: "mysql-5.7", until: "2015-10-08"}
  - {id: "5.6", workload.release: "mysql-5.6", until: "2013-01-31"}
