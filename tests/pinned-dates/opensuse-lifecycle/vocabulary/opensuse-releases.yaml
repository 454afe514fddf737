# Made by `supportable policy import-dates`; import again instead of editing.
dates_from: {product: "opensuse", as_of: "2027-01-02T00:05:48+00:00", revision: "commit d57e334d36b2 of 2027-01-02"}
values:
  nodes.os.release:
    - family: opensuse
      document: endoflife-opensuse
      releases:
        - {id: "opensuse-16.0", row: "16.0", out: "2025-10-01", ends: {support: {until: "2027-10-31", published: "2025-10-08"}}}
        - {id: "opensuse-15.6", row: "15.6", out: "2024-06-12", ends: {support: {until: "2026-04-30", published: "2025-10-08"}}}
        - {id: "opensuse-15.5", row: "15.5", out: "2023-06-07", ends: {support: {until: "2024-12-31", published: "2023-06-09"}}}
        - {id: "opensuse-15.4", row: "15.4", out: "2022-06-09", ends: {support: {until: "2023-12-07", published: "2023-06-09"}}}
        - {id: "opensuse-15.3", row: "15.3", out: "2021-06-02", ends: {support: {until: "2022-12-31", published: "2023-08-27"}}}
        - {id: "opensuse-15.2", row: "15.2", out: "2020-07-02", ends: {support: {until: "2022-01-04", published: "2023-08-27"}}}
        - {id: "opensuse-15.1", row: "15.1", out: "2019-05-22", ends: {support: {until: "2021-02-02", published: "2021-07-15"}}}
        - {id: "opensuse-15.0", row: "15.0", out: "2018-05-25", ends: {support: {until: "2019-12-03", published: "2021-07-15"}}}
        - {id: "opensuse-42.3", row: "42.3", out: "2017-07-26", ends: {support: {until: "2019-07-01", published: "2021-07-15"}}}
        - {id: "opensuse-42.2", row: "42.2", out: "2016-11-16", ends: {support: {until: "2018-01-26", published: "2021-07-15"}}}
        - {id: "opensuse-42.1", row: "42.1", out: "2015-11-04", ends: {support: {until: "2017-05-17", published: "2021-07-15"}}}
        - {id: "opensuse-13.2", row: "13.2", out: "2014-11-04", ends: {support: {until: "2017-01-17", published: "2021-07-15"}}}
        - {id: "opensuse-13.1", row: "13.1", out: "2014-01-08", ends: {support: {until: "2016-02-03", published: "2021-07-15"}}}
        - {id: "opensuse-12.3", row: "12.3", out: "2013-03-13", ends: {support: {until: "2015-01-29", published: "2021-07-15"}}}
        - {id: "opensuse-12.2", row: "12.2", out: "2012-09-05", ends: {support: {until: "2014-01-15", published: "2021-07-15"}}}
        - {id: "opensuse-12.1", row: "12.1", out: "2011-11-16", ends: {support: {until: "2013-05-15", published: "2021-07-15"}}}
        - {id: "opensuse-11.4", row: "11.4", out: "2011-03-10", ends: {support: {until: "2012-11-05", published: "2021-07-15"}}}
        - {id: "opensuse-11.3", row: "11.3", out: "2010-07-15", ends: {support: {until: "2012-01-20", published: "2021-07-15"}}}
        - {id: "opensuse-11.2", row: "11.2", out: "2009-11-12", ends: {support: {until: "2011-05-12", published: "2021-07-15"}}}
        - {id: "opensuse-11.1", row: "11.1", out: "2008-12-18", ends: {support: {until: "2011-01-14", published: "2021-07-15"}}}
        - {id: "opensuse-11.0", row: "11.0", out: "2008-06-19", ends: {support: {until: "2010-07-26", published: "2021-07-15"}}}
        - {id: "opensuse-16.1", row: "16.1", out: "2026-11-03", ends: {support: "2028-11-30"}}
