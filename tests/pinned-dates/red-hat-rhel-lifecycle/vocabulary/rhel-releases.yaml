# Made by `supportable policy import-dates`; import again instead of editing.
dates_from: {product: "rhel", as_of: "2027-01-02T00:05:48+00:00", revision: "commit d57e334d36b2 of 2027-01-02"}
values:
  nodes.os.release:
    - family: rhel
      document: endoflife-rhel
      releases:
        - {id: "rhel-10", row: "10", out: "2025-05-20", ends: {support: {until: "2035-05-31", published: "2025-05-21"}, full-support: "2030-05-31", extended: [{until: none, published: "2025-05-21"}, {until: "2039-05-31", published: "2026-07-08"}]}}
        - {id: "rhel-9", row: "9", out: "2022-05-18", ends: {support: {until: "2032-05-31", published: "2022-05-19"}, full-support: "2027-05-31", extended: [{until: none, published: "2022-05-19"}, {until: "2036-05-31", published: "2026-07-08"}]}}
        - {id: "rhel-8", row: "8", out: "2019-05-07", ends: {support: {until: "2029-05-31", published: "2021-08-15"}, full-support: "2024-05-31", extended: [{until: none, published: "2021-08-15"}, {until: "2033-05-31", published: "2026-07-08"}]}}
        - {id: "rhel-7", row: "7", out: "2014-06-10", ends: {support: {until: "2024-06-30", published: "2021-08-15"}, full-support: "2019-08-06", extended: [{until: none, published: "2021-08-15"}, {until: "2029-05-31", published: "2025-07-01"}]}}
        - {id: "rhel-6", row: "6", out: "2010-11-10", ends: {support: {until: "2020-11-30", published: "2021-08-15"}, full-support: "2016-05-10", extended: {until: "2024-06-30", published: "2021-08-15"}}}
        - {id: "rhel-5", row: "5", out: "2007-03-15", ends: {support: {until: "2017-03-31", published: "2021-08-16"}, full-support: "2013-01-08", extended: {until: "2020-11-30", published: "2021-08-16"}}}
