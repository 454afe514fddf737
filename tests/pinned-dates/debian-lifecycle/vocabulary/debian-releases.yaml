# Made by `supportable policy import-dates`; import again instead of editing.
dates_from: {product: "debian", as_of: "2027-01-02T00:05:48+00:00", revision: "commit d57e334d36b2 of 2027-01-02"}
values:
  nodes.os.release:
    - family: debian
      document: endoflife-debian
      releases:
        - {id: "debian-13", row: "13", out: "2025-08-09", ends: {support: {until: "2028-08-09", published: "2025-08-11"}, extended: {until: "2030-06-30", published: "2025-08-11"}}}
        - {id: "debian-12", row: "12", out: "2023-06-10", ends: {support: {until: "2026-07-11", published: "2026-06-19"}, extended: {until: "2028-06-30", published: "2026-06-19"}}}
        - {id: "debian-11", row: "11", out: "2021-08-14", ends: {support: {until: "2024-08-14", published: "2024-07-27"}, extended: [{until: none, published: "2024-07-27"}, {until: "2026-08-31", published: "2024-07-29"}]}}
        - {id: "debian-10", row: "10", out: "2019-07-06", ends: {support: {until: "2022-09-10", published: "2023-03-01"}, extended: {until: "2024-06-30", published: "2023-03-01"}}}
        - {id: "debian-9", row: "9", out: "2017-06-17", ends: {support: {until: "2020-07-18", published: "2023-03-01"}, extended: {until: "2022-07-01", published: "2023-03-01"}}}
        - {id: "debian-8", row: "8", out: "2015-04-25", ends: {support: {until: "2018-06-17", published: "2022-05-30"}, extended: {until: "2020-06-30", published: "2022-05-30"}}}
        - {id: "debian-7", row: "7", out: "2013-05-04", ends: {support: {until: "2016-04-25", published: "2023-03-01"}, extended: {until: "2018-05-31", published: "2023-03-01"}}}
        - {id: "debian-6", row: "6", out: "2011-02-06", ends: {support: {until: "2014-05-31", published: "2023-03-01"}, extended: {until: "2016-02-29", published: "2023-03-01"}}}
