# Made by `supportable policy import-dates`; import again instead of editing.
dates_from: {product: "oracle-database", as_of: "2027-01-02T00:05:48+00:00", revision: "commit d57e334d36b2 of 2027-01-02"}
values:
  workload.release:
    - family: oracle-database
      document: endoflife-oracle-database
      releases:
        - {id: "oracle-database-26ai", row: "23", out: "2023-09-19", ends: {support: {until: "2031-12-31", published: "2024-12-04"}}}
        - {id: "oracle-database-21c", row: "21", out: "2021-08-13", ends: {support: {until: "2027-07-31", published: "2024-11-04"}}}
        - {id: "oracle-database-19c", row: "19", out: "2019-04-25", ends: {support: {until: "2029-12-31", published: "2024-11-21"}, extended: {until: "2032-12-31", published: "2024-11-21"}}}
        - {id: "oracle-database-18c", row: "18", out: "2018-07-23", ends: {support: {until: "2021-06-30", published: "2023-03-11"}}}
        - {id: "oracle-database-12.2", row: "12.2", out: "2017-03-01", ends: {support: {until: "2022-03-31", published: "2023-03-11"}}}
        - {id: "oracle-database-12.1", row: "12.1", out: "2013-06-25", ends: {support: {until: "2018-07-31", published: "2023-03-11"}, extended: {until: "2022-07-31", published: "2023-03-11"}}}
        - {id: "oracle-database-11.2", row: "11.2", out: "2009-09-01", ends: {support: {until: "2015-01-31", published: "2023-03-11"}, extended: {until: "2020-12-31", published: "2023-03-11"}}}
        - {id: "oracle-database-11.1", row: "11.1", out: "2007-08-09", ends: {support: {until: "2012-08-31", published: "2023-03-11"}, extended: {until: "2015-08-31", published: "2023-03-11"}}}
        - {id: "oracle-database-10.2", row: "10.2", out: "2005-07-11", ends: {support: {until: "2010-07-31", published: "2023-03-11"}, extended: {until: "2015-07-31", published: "2023-03-11"}}}
