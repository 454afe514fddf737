# Made by `supportable policy import-dates`; import again instead of editing.
matrix: endoflife-mssqlserver.not-out
document: endoflife-mssqlserver
section: releases, releaseDate
words: "[the day on which each release came out]"
unlisted: fails
unlisted_why: An unlisted release is already available, or belongs to another product.
after_until: lapses
columns: [workload.release, workload.service_pack]
rows:
  - {id: "17.0", workload.release: "sql-server-2025", until: "2025-11-17"}
  - {id: "16.0", workload.release: "sql-server-2022", until: "2022-11-15"}
  - {id: "15.0", workload.release: "sql-server-2019", until: "2019-11-03"}
  - {id: "14.0", workload.release: "sql-server-2017", until: "2017-09-28"}
  - {id: "13.0", workload.release: "sql-server-2016", until: "2016-05-31"}
  - {id: "12.0", workload.release: "sql-server-2014", until: "2014-06-04"}
  - {id: "11.0", workload.release: "sql-server-2012", until: "2012-05-19"}
  - {id: "10.50-r2", workload.release: "sql-server-2008-r2", until: "2010-07-19"}
  - {id: "10.00", workload.release: "sql-server-2008", until: "2008-11-05"}
  - {id: "9.0", workload.release: "sql-server-2005", until: "2006-01-13"}
  - {id: "13.0-sp3", workload.release: "sql-server-2016", workload.service_pack: 3, until: "2021-09-14"}
  - {id: "12.0-sp3", workload.release: "sql-server-2014", workload.service_pack: 3, until: "2018-10-29"}
  - {id: "13.0-sp2", workload.release: "sql-server-2016", workload.service_pack: 2, until: "2018-04-23"}
  - {id: "11.0-sp4", workload.release: "sql-server-2012", workload.service_pack: 4, until: "2017-10-04"}
  - {id: "13.0-sp1", workload.release: "sql-server-2016", workload.service_pack: 1, until: "2016-11-15"}
  - {id: "12.0-sp2", workload.release: "sql-server-2014", workload.service_pack: 2, until: "2016-07-13"}
  - {id: "11.0-sp3", workload.release: "sql-server-2012", workload.service_pack: 3, until: "2015-11-30"}
  - {id: "12.0-sp1", workload.release: "sql-server-2014", workload.service_pack: 1, until: "2015-04-13"}
  - {id: "10.50-sp3", workload.release: "sql-server-2008-r2", workload.service_pack: 3, until: "2014-07-06"}
  - {id: "10.0-sp4", workload.release: "sql-server-2008", workload.service_pack: 4, until: "2014-07-06"}
  - {id: "11.0-sp2", workload.release: "sql-server-2012", workload.service_pack: 2, until: "2014-06-09"}
  - {id: "11.0-sp1", workload.release: "sql-server-2012", workload.service_pack: 1, until: "2012-11-06"}
  - {id: "10.50-sp2", workload.release: "sql-server-2008-r2", workload.service_pack: 2, until: "2012-07-25"}
  - {id: "10.00-sp3", workload.release: "sql-server-2008", workload.service_pack: 3, until: "2011-10-05"}
  - {id: "10.50-sp1", workload.release: "sql-server-2008-r2", workload.service_pack: 1, until: "2011-07-11"}
  - {id: "9.0-sp4", workload.release: "sql-server-2005", workload.service_pack: 4, until: "2010-12-12"}
  - {id: "10.00-sp2", workload.release: "sql-server-2008", workload.service_pack: 2, until: "2010-09-23"}
  - {id: "10.00-sp1", workload.release: "sql-server-2008", workload.service_pack: 1, until: "2009-03-30"}
  - {id: "9.00-sp3", workload.release: "sql-server-2005", workload.service_pack: 3, until: "2008-12-14"}
  - {id: "9.00-sp2", workload.release: "sql-server-2005", workload.service_pack: 2, until: "2007-02-18"}
  - {id: "9.0-sp1", workload.release: "sql-server-2005", workload.service_pack: 1, until: "2006-04-17"}
