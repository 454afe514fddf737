# Made by `supportable policy import-dates`; import again instead of editing.
dates_from: {product: "sles", as_of: "2027-01-02T00:05:48+00:00", revision: "commit d57e334d36b2 of 2027-01-02"}
values:
  nodes.os.release:
    - family: sles
      document: endoflife-sles
      releases:
        - {id: "sles-16", row: "16.1", with: {nodes.os.service_pack: "1"}, out: "2026-11-10", ends: {support: {until: "2028-11-30", published: "2026-11-03"}, extended: {until: "2031-11-30", published: "2026-11-03"}}}
        - {id: "sles-16", row: "16.0", with: {nodes.os.service_pack: 0}, out: "2025-11-04", ends: {support: {until: "2027-11-30", published: "2026-02-27"}, extended: {until: "2030-11-30", published: "2026-02-27"}}}
        - {id: "sles-15", row: "15.7", with: {nodes.os.service_pack: 7}, out: "2025-06-17", ends: {support: {until: "2031-07-31", published: "2025-07-05"}, extended: {until: "2034-07-31", published: "2025-07-05"}}}
        - {id: "sles-15", row: "15.6", with: {nodes.os.service_pack: 6}, out: "2024-06-26", ends: {support: {until: "2025-12-31", published: "2025-09-19"}, extended: {until: "2028-12-31", published: "2025-09-19"}}}
        - {id: "sles-15", row: "15.5", with: {nodes.os.service_pack: 5}, out: "2023-06-20", ends: {support: {until: "2024-12-31", published: "2024-07-05"}, extended: {until: "2027-12-31", published: "2024-07-05"}}}
        - {id: "sles-15", row: "15.4", with: {nodes.os.service_pack: 4}, out: "2022-06-21", ends: {support: {until: "2023-12-31", published: "2023-07-15"}, extended: {until: "2026-12-31", published: "2023-07-15"}}}
        - {id: "sles-15", row: "15.3", with: {nodes.os.service_pack: 3}, out: "2021-06-22", ends: {support: {until: "2022-12-31", published: "2023-07-15"}, extended: {until: "2025-12-31", published: "2023-07-15"}}}
        - {id: "sles-15", row: "15.2", with: {nodes.os.service_pack: 2}, out: "2020-07-21", ends: {support: {until: "2021-12-31", published: "2023-07-15"}, extended: {until: "2024-12-31", published: "2023-07-15"}}}
        - {id: "sles-12", row: "12.5", with: {nodes.os.service_pack: 5}, out: "2019-12-09", ends: {support: {until: "2024-10-31", published: "2021-07-18"}, extended: {until: "2027-10-31", published: "2021-07-18"}}}
        - {id: "sles-15", row: "15.1", with: {nodes.os.service_pack: 1}, out: "2019-06-24", ends: {support: {until: "2021-01-31", published: "2023-07-15"}, extended: {until: "2024-01-31", published: "2023-07-15"}}}
        - {id: "sles-12", row: "12.4", with: {nodes.os.service_pack: 4}, out: "2018-12-12", ends: {support: {until: "2020-06-30", published: "2023-07-15"}, extended: {until: "2023-06-30", published: "2023-07-15"}}}
        - {id: "sles-15", row: "15.0", with: {nodes.os.service_pack: 0}, out: "2018-07-16", ends: {support: {until: "2019-12-31", published: "2023-07-15"}, extended: {until: "2022-12-31", published: "2023-07-15"}}}
        - {id: "sles-12", row: "12.3", with: {nodes.os.service_pack: 3}, out: "2017-09-07", ends: {support: {until: "2019-06-30", published: "2023-07-15"}, extended: {until: "2022-06-30", published: "2023-07-15"}}}
        - {id: "sles-12", row: "12.2", with: {nodes.os.service_pack: 2}, out: "2016-11-08", ends: {support: {until: "2018-03-31", published: "2023-07-15"}, extended: {until: "2021-03-31", published: "2023-07-15"}}}
        - {id: "sles-12", row: "12.1", with: {nodes.os.service_pack: 1}, out: "2015-12-15", ends: {support: {until: "2017-05-31", published: "2023-07-15"}, extended: {until: "2020-05-31", published: "2023-07-15"}}}
        - {id: "sles-11", row: "11.4", with: {nodes.os.service_pack: 4}, out: "2015-07-15", ends: {support: {until: "2019-03-31", published: "2021-07-18"}, extended: {until: "2022-03-31", published: "2021-07-18"}}}
        - {id: "sles-12", row: "12.0", with: {nodes.os.service_pack: 0}, out: "2014-10-27", ends: {support: {until: "2016-06-30", published: "2023-07-15"}, extended: {until: "2019-07-01", published: "2023-07-15"}}}
        - {id: "sles-11", row: "11.3", with: {nodes.os.service_pack: 3}, out: "2013-07-01", ends: {support: {until: "2016-01-31", published: "2023-07-15"}, extended: {until: "2019-01-30", published: "2023-07-15"}}}
        - {id: "sles-11", row: "11.2", with: {nodes.os.service_pack: 2}, out: "2012-02-29", ends: {support: {until: "2014-01-31", published: "2023-07-15"}, extended: {until: "2017-01-30", published: "2023-07-15"}}}
        - {id: "sles-11", row: "11.1", with: {nodes.os.service_pack: 1}, out: "2010-06-02", ends: {support: {until: "2012-08-31", published: "2023-07-15"}, extended: {until: "2015-08-30", published: "2023-07-15"}}}
        - {id: "sles-11", row: "11.0", with: {nodes.os.service_pack: 0}, out: "2009-03-24", ends: {support: {until: "2010-12-31", published: "2023-07-15"}}}
