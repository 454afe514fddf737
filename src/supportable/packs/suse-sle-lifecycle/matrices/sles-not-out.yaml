# Made by `supportable policy import-dates`; import again instead of editing.
matrix: endoflife-sles.not-out
document: endoflife-sles
section: releases, releaseDate
words: "[the day on which each release came out]"
unlisted: fails
unlisted_why: An unlisted release is already available, or belongs to another product.
after_until: lapses
columns: [nodes.os.release, nodes.os.service_pack]
rows:
  - {id: "16.0", nodes.os.release: "sles-16", until: "2025-11-03"}
  - {id: "15.0", nodes.os.release: "sles-15", until: "2018-07-15"}
  - {id: "12.0", nodes.os.release: "sles-12", until: "2014-10-26"}
  - {id: "11.0", nodes.os.release: "sles-11", until: "2009-03-23"}
  - {id: "15.7", nodes.os.release: "sles-15", nodes.os.service_pack: 7, until: "2025-06-16"}
  - {id: "15.6", nodes.os.release: "sles-15", nodes.os.service_pack: 6, until: "2024-06-25"}
  - {id: "15.5", nodes.os.release: "sles-15", nodes.os.service_pack: 5, until: "2023-06-19"}
  - {id: "15.4", nodes.os.release: "sles-15", nodes.os.service_pack: 4, until: "2022-06-20"}
  - {id: "15.3", nodes.os.release: "sles-15", nodes.os.service_pack: 3, until: "2021-06-21"}
  - {id: "15.2", nodes.os.release: "sles-15", nodes.os.service_pack: 2, until: "2020-07-20"}
  - {id: "12.5", nodes.os.release: "sles-12", nodes.os.service_pack: 5, until: "2019-12-08"}
  - {id: "15.1", nodes.os.release: "sles-15", nodes.os.service_pack: 1, until: "2019-06-23"}
  - {id: "12.4", nodes.os.release: "sles-12", nodes.os.service_pack: 4, until: "2018-12-11"}
  - {id: "12.3", nodes.os.release: "sles-12", nodes.os.service_pack: 3, until: "2017-09-06"}
  - {id: "12.2", nodes.os.release: "sles-12", nodes.os.service_pack: 2, until: "2016-11-07"}
  - {id: "12.1", nodes.os.release: "sles-12", nodes.os.service_pack: 1, until: "2015-12-14"}
  - {id: "11.4", nodes.os.release: "sles-11", nodes.os.service_pack: 4, until: "2015-07-14"}
  - {id: "11.3", nodes.os.release: "sles-11", nodes.os.service_pack: 3, until: "2013-06-30"}
  - {id: "11.2", nodes.os.release: "sles-11", nodes.os.service_pack: 2, until: "2012-02-28"}
  - {id: "11.1", nodes.os.release: "sles-11", nodes.os.service_pack: 1, until: "2010-06-01"}
