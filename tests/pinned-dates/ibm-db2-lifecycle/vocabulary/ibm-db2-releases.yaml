# Made by `supportable policy import-dates`; import again instead of editing.
dates_from: {product: "ibm-db2", as_of: "2027-01-02T00:05:48+00:00", revision: "commit d57e334d36b2 of 2027-01-02"}
values:
  workload.release:
    - family: ibm-db2
      document: endoflife-ibm-db2
      releases:
        - {id: "ibm-db2-12.1", row: "12.1", out: "2024-11-14", ends: {support: {until: none, published: "2025-08-15"}}}
        - {id: "ibm-db2-11.5", row: "11.5", out: "2019-06-25", ends: {support: {until: "2027-04-30", published: "2025-09-26"}, extended: {until: "2031-04-30", published: "2025-09-26"}}}
        - {id: "ibm-db2-11.1", row: "11.1", out: "2016-06-15", ends: {support: {until: "2022-04-30", published: "2025-08-15"}, extended: {until: "2026-04-30", published: "2025-08-15"}}}
        - {id: "ibm-db2-10.5", row: "10.5", out: "2013-07-26", ends: {support: {until: "2020-04-30", published: "2025-08-15"}, extended: {until: "2025-04-30", published: "2025-08-15"}}}
        - {id: "ibm-db2-10.1", row: "10.1", out: "2012-06-11", ends: {support: {until: "2017-09-30", published: "2025-08-15"}, extended: {until: "2025-04-30", published: "2025-08-15"}}}
        - {id: "ibm-db2-9.7", row: "9.7", out: "2009-08-28", ends: {support: {until: "2017-09-30", published: "2025-08-15"}, extended: {until: "2025-04-30", published: "2025-08-15"}}}
        - {id: "ibm-db2-9.5", row: "9.5", out: "2007-12-14", ends: {support: {until: "2015-04-30", published: "2025-08-15"}, extended: {until: "2018-04-30", published: "2025-08-15"}}}
        - {id: "ibm-db2-9.1", row: "9.1", out: "2006-09-22", ends: {support: {until: "2012-04-30", published: "2025-08-15"}, extended: {until: "2015-04-30", published: "2025-08-15"}}}
