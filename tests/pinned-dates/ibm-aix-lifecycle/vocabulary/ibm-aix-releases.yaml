# Made by `supportable policy import-dates`; import again instead of editing.
dates_from: {product: "ibm-aix", as_of: "2027-01-02T00:05:48+00:00", revision: "commit d57e334d36b2 of 2027-01-02"}
values:
  nodes.os.release:
    - family: ibm-aix
      document: endoflife-ibm-aix
      releases:
        - {id: "ibm-aix-7.3.4", row: "7.3.4", out: "2025-12-06", ends: {support: {until: "2028-12-31", published: "2025-12-08"}}}
        - {id: "ibm-aix-7.3.3", row: "7.3.3", out: "2024-12-06", ends: {support: {until: "2027-12-31", published: "2024-12-13"}}}
        - {id: "ibm-aix-7.3.2", row: "7.3.2", out: "2023-11-30", ends: {support: {until: "2026-11-30", published: "2023-11-13"}}}
        - {id: "ibm-aix-7.3.1", row: "7.3.1", out: "2022-12-31", ends: {support: {until: "2025-12-31", published: "2023-06-14"}}}
        - {id: "ibm-aix-7.3.0", row: "7.3.0", out: "2021-12-31", ends: {support: {until: "2024-12-31", published: "2023-06-14"}}}
        - {id: "ibm-aix-7.2.5", row: "7.2.5", out: "2020-11-30", ends: {support: {until: none, published: "2023-06-14"}}}
        - {id: "ibm-aix-7.2.4", row: "7.2.4", out: "2019-11-30", ends: {support: {until: "2022-11-30", published: "2023-06-14"}}}
        - {id: "ibm-aix-7.2.3", row: "7.2.3", out: "2018-09-30", ends: {support: {until: "2021-09-30", published: "2024-03-03"}}}
        - {id: "ibm-aix-7.2.2", row: "7.2.2", out: "2017-10-31", ends: {support: {until: "2020-10-31", published: "2023-06-14"}}}
        - {id: "ibm-aix-7.2.1", row: "7.2.1", out: "2016-11-30", ends: {support: {until: "2019-11-30", published: "2023-06-14"}}}
        - {id: "ibm-aix-7.2.0", row: "7.2.0", out: "2015-12-31", ends: {support: {until: "2018-12-31", published: "2023-06-14"}}}
        - {id: "ibm-aix-7.1", row: "7.1.5", out: "2017-10-31", ends: {support: {until: "2023-04-30", published: "2023-06-14"}}}
        - {id: "ibm-aix-6.1", row: "6.1.9", out: "2013-11-30", ends: {support: {until: "2017-04-30", published: "2023-06-14"}}}
        - {id: "ibm-aix-7.3.5", row: "7.3.5", out: "2026-12-04", ends: {support: "2029-12-31"}}
