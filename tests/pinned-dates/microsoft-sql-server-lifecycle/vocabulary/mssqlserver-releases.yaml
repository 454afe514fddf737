# Made by `supportable policy import-dates`; import again instead of editing.
dates_from: {product: "mssqlserver", as_of: "2027-01-02T00:05:48+00:00", revision: "commit d57e334d36b2 of 2027-01-02"}
values:
  workload.release:
    - family: sql-server
      document: endoflife-mssqlserver
      releases:
        - {id: "sql-server-2025", row: "17.0", out: "2025-11-18", ends: {support: {until: "2036-01-06", published: "2025-11-22"}, mainstream: "2031-01-06"}}
        - {id: "sql-server-2022", row: "16.0", out: "2022-11-16", ends: {support: {until: "2033-01-11", published: "2022-11-28"}, mainstream: "2028-01-11"}}
        - {id: "sql-server-2016", row: "13.0-sp3", with: {workload.service_pack: 3}, out: "2021-09-15", ends: {support: {until: "2026-07-14", published: "2021-09-16"}, extended: [{until: none, published: "2021-09-16"}, {until: "2029-07-17", published: "2026-04-14"}]}}
        - {id: "sql-server-2019", row: "15.0", out: "2019-11-04", ends: {support: {until: "2030-01-08", published: "2020-02-11"}, mainstream: "2025-02-28"}}
        - {id: "sql-server-2014", row: "12.0-sp3", with: {workload.service_pack: 3}, out: "2018-10-30", ends: {support: {until: "2024-07-09", published: "2020-02-11"}, extended: [{until: none, published: "2020-02-11"}, {until: "2027-07-08", published: "2024-12-17"}]}}
        - {id: "sql-server-2016", row: "13.0-sp2", with: {workload.service_pack: 2}, out: "2018-04-24", ends: {support: {until: "2022-10-11", published: "2024-12-17"}}}
        - {id: "sql-server-2012", row: "11.0-sp4", with: {workload.service_pack: 4}, out: "2017-10-05", ends: {support: {until: "2022-07-12", published: "2020-02-11"}, extended: [{until: none, published: "2020-02-11"}, {until: "2025-07-08", published: "2023-01-13"}]}}
        - {id: "sql-server-2017", row: "14.0", out: "2017-09-29", ends: {support: {until: "2027-10-12", published: "2020-02-11"}, mainstream: "2022-10-11"}}
        - {id: "sql-server-2016", row: "13.0-sp1", with: {workload.service_pack: 1}, out: "2016-11-16", ends: {support: {until: "2019-07-09", published: "2024-12-17"}}}
        - {id: "sql-server-2014", row: "12.0-sp2", with: {workload.service_pack: 2}, out: "2016-07-14", ends: {support: {until: "2020-01-14", published: "2024-12-17"}}}
        - {id: "sql-server-2016", row: "13.0", with: {workload.service_pack: 0}, out: "2016-06-01", ends: {support: {until: "2018-01-09", published: "2024-12-17"}}}
        - {id: "sql-server-2012", row: "11.0-sp3", with: {workload.service_pack: 3}, out: "2015-12-01", ends: {support: {until: "2018-10-09", published: "2024-12-17"}}}
        - {id: "sql-server-2014", row: "12.0-sp1", with: {workload.service_pack: 1}, out: "2015-04-14", ends: {support: {until: "2017-10-10", published: "2024-12-17"}}}
        - {id: "sql-server-2008-r2", row: "10.50-sp3", with: {workload.service_pack: 3}, out: "2014-07-07", ends: {support: {until: "2019-07-09", published: "2020-02-11"}, extended: {until: "2022-07-12", published: "2023-01-13"}}}
        - {id: "sql-server-2008", row: "10.0-sp4", with: {workload.service_pack: 4}, out: "2014-07-07", ends: {support: {until: "2019-07-09", published: "2022-06-22"}, extended: {until: "2022-07-12", published: "2023-02-08"}}}
        - {id: "sql-server-2012", row: "11.0-sp2", with: {workload.service_pack: 2}, out: "2014-06-10", ends: {support: {until: "2017-01-10", published: "2024-12-17"}}}
        - {id: "sql-server-2014", row: "12.0", with: {workload.service_pack: 0}, out: "2014-06-05", ends: {support: {until: "2016-07-12", published: "2024-12-17"}}}
        - {id: "sql-server-2012", row: "11.0-sp1", with: {workload.service_pack: 1}, out: "2012-11-07", ends: {support: {until: "2015-07-14", published: "2024-12-17"}}}
        - {id: "sql-server-2008-r2", row: "10.50-sp2", with: {workload.service_pack: 2}, out: "2012-07-26", ends: {support: {until: "2015-10-13", published: "2024-12-17"}}}
        - {id: "sql-server-2012", row: "11.0", with: {workload.service_pack: 0}, out: "2012-05-20", ends: {support: {until: "2014-01-14", published: "2024-12-17"}}}
        - {id: "sql-server-2008", row: "10.00-sp3", with: {workload.service_pack: 3}, out: "2011-10-06", ends: {support: {until: "2015-10-13", published: "2024-12-17"}}}
        - {id: "sql-server-2008-r2", row: "10.50-sp1", with: {workload.service_pack: 1}, out: "2011-07-12", ends: {support: {until: "2013-10-08", published: "2024-12-17"}}}
        - {id: "sql-server-2005", row: "9.0-sp4", with: {workload.service_pack: 4}, out: "2010-12-13", ends: {support: {until: "2016-04-12", published: "2023-02-08"}}}
        - {id: "sql-server-2008", row: "10.00-sp2", with: {workload.service_pack: 2}, out: "2010-09-24", ends: {support: {until: "2012-10-09", published: "2024-12-17"}}}
        - {id: "sql-server-2008-r2", row: "10.50-r2", with: {workload.service_pack: 0}, out: "2010-07-20", ends: {support: {until: "2012-07-10", published: "2024-12-17"}}}
        - {id: "sql-server-2008", row: "10.00-sp1", with: {workload.service_pack: 1}, out: "2009-03-31", ends: {support: {until: "2011-10-11", published: "2024-12-17"}}}
        - {id: "sql-server-2005", row: "9.00-sp3", with: {workload.service_pack: 3}, out: "2008-12-15", ends: {support: {until: "2012-01-10", published: "2024-12-17"}}}
        - {id: "sql-server-2008", row: "10.00", with: {workload.service_pack: 0}, out: "2008-11-06", ends: {support: {until: "2010-04-13", published: "2024-12-17"}}}
        - {id: "sql-server-2005", row: "9.00-sp2", with: {workload.service_pack: 2}, out: "2007-02-19", ends: {support: {until: "2010-01-12", published: "2024-12-17"}}}
        - {id: "sql-server-2005", row: "9.0-sp1", with: {workload.service_pack: 1}, out: "2006-04-18", ends: {support: {until: "2008-04-08", published: "2024-12-17"}}}
        - {id: "sql-server-2005", row: "9.0", with: {workload.service_pack: 0}, out: "2006-01-14", ends: {support: {until: "2007-07-10", published: "2024-12-17"}}}
