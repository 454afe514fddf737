# Made by `supportable policy import-dates`; import again instead of editing.
matrix: endoflife-mssqlserver.releases
document: endoflife-mssqlserver
section: releases
words: "[the day its support ends, as the data says]"
unlisted: unknown
unlisted_why: The data may be incomplete, so an unlisted release may still be supported.
columns: [workload.release, workload.service_pack]
rows:
  - {id: "17.0", workload.release: "sql-server-2025", until: "2036-01-06", published: "2025-11-22"}
  - {id: "16.0", workload.release: "sql-server-2022", until: "2033-01-11", published: "2022-11-28"}
  - {id: "13.0-sp3", workload.release: "sql-server-2016", workload.service_pack: 3, until: "2026-07-14", published: "2021-09-16"}
  - {id: "15.0", workload.release: "sql-server-2019", until: "2030-01-08", published: "2020-02-11"}
  - {id: "12.0-sp3", workload.release: "sql-server-2014", workload.service_pack: 3, until: "2024-07-09", published: "2020-02-11"}
  - {id: "13.0-sp2", workload.release: "sql-server-2016", workload.service_pack: 2, until: "2022-10-11", published: "2024-12-17"}
  - {id: "11.0-sp4", workload.release: "sql-server-2012", workload.service_pack: 4, until: "2022-07-12", published: "2020-02-11"}
  - {id: "14.0", workload.release: "sql-server-2017", until: "2027-10-12", published: "2020-02-11"}
  - {id: "13.0-sp1", workload.release: "sql-server-2016", workload.service_pack: 1, until: "2019-07-09", published: "2024-12-17"}
  - {id: "12.0-sp2", workload.release: "sql-server-2014", workload.service_pack: 2, until: "2020-01-14", published: "2024-12-17"}
  - {id: "13.0", workload.release: "sql-server-2016", workload.service_pack: 0, until: "2018-01-09", published: "2024-12-17"}
  - {id: "11.0-sp3", workload.release: "sql-server-2012", workload.service_pack: 3, until: "2018-10-09", published: "2024-12-17"}
  - {id: "12.0-sp1", workload.release: "sql-server-2014", workload.service_pack: 1, until: "2017-10-10", published: "2024-12-17"}
  - {id: "10.50-sp3", workload.release: "sql-server-2008-r2", workload.service_pack: 3, until: "2019-07-09", published: "2020-02-11"}
  - {id: "10.0-sp4", workload.release: "sql-server-2008", workload.service_pack: 4, until: "2019-07-09", published: "2022-06-22"}
  - {id: "11.0-sp2", workload.release: "sql-server-2012", workload.service_pack: 2, until: "2017-01-10", published: "2024-12-17"}
  - {id: "12.0", workload.release: "sql-server-2014", workload.service_pack: 0, until: "2016-07-12", published: "2024-12-17"}
  - {id: "11.0-sp1", workload.release: "sql-server-2012", workload.service_pack: 1, until: "2015-07-14", published: "2024-12-17"}
  - {id: "10.50-sp2", workload.release: "sql-server-2008-r2", workload.service_pack: 2, until: "2015-10-13", published: "2024-12-17"}
  - {id: "11.0", workload.release: "sql-server-2012", workload.service_pack: 0, until: "2014-01-14", published: "2024-12-17"}
  - {id: "10.00-sp3", workload.release: "sql-server-2008", workload.service_pack: 3, until: "2015-10-13", published: "2024-12-17"}
  - {id: "10.50-sp1", workload.release: "sql-server-2008-r2", workload.service_pack: 1, until: "2013-10-08", published: "2024-12-17"}
  - {id: "9.0-sp4", workload.release: "sql-server-2005", workload.service_pack: 4, until: "2016-04-12", published: "2023-02-08"}
  - {id: "10.00-sp2", workload.release: "sql-server-2008", workload.service_pack: 2, until: "2012-10-09", published: "2024-12-17"}
  - {id: "10.50-r2", workload.release: "sql-server-2008-r2", workload.service_pack: 0, until: "2012-07-10", published: "2024-12-17"}
  - {id: "10.00-sp1", workload.release: "sql-server-2008", workload.service_pack: 1, until: "2011-10-11", published: "2024-12-17"}
  - {id: "9.00-sp3", workload.release: "sql-server-2005", workload.service_pack: 3, until: "2012-01-10", published: "2024-12-17"}
  - {id: "10.00", workload.release: "sql-server-2008", workload.service_pack: 0, until: "2010-04-13", published: "2024-12-17"}
  - {id: "9.00-sp2", workload.release: "sql-server-2005", workload.service_pack: 2, until: "2010-01-12", published: "2024-12-17"}
  - {id: "9.0-sp1", workload.release: "sql-server-2005", workload.service_pack: 1, until: "2008-04-08", published: "2024-12-17"}
  - {id: "9.0", workload.release: "sql-server-2005", workload.service_pack: 0, until: "2007-07-10", published: "2024-12-17"}
  - {id: "sql-server-2016-whole", workload.release: "sql-server-2016", from: "2026-07-15", published: "2021-09-16", listed: false}
  - {id: "sql-server-2014-whole", workload.release: "sql-server-2014", from: "2024-07-10", published: "2020-02-11", listed: false}
  - {id: "sql-server-2012-whole", workload.release: "sql-server-2012", from: "2022-07-13", published: "2020-02-11", listed: false}
  - {id: "sql-server-2008-r2-whole", workload.release: "sql-server-2008-r2", from: "2019-07-10", published: "2020-02-11", listed: false}
  - {id: "sql-server-2008-whole", workload.release: "sql-server-2008", from: "2019-07-10", published: "2022-06-22", listed: false}
  - {id: "sql-server-2005-whole", workload.release: "sql-server-2005", from: "2016-04-13", published: "2023-02-08", listed: false}
