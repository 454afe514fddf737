# Made by `supportable policy import-dates`; import again instead of editing.
dates_from: {product: "mariadb", as_of: "2027-01-02T00:05:48+00:00", revision: "commit d57e334d36b2 of 2027-01-02"}
values:
  workload.release:
    - family: mariadb
      document: endoflife-mariadb
      releases:
        - {id: "mariadb-12.3", row: "12.3", out: "2026-05-28", ends: {support: {until: "2029-06-12", published: "2026-08-12"}}}
        - {id: "mariadb-12.2", row: "12.2", out: "2026-02-13", short_term: true, ends: {support: {until: "2026-05-28", published: "2026-08-02"}}}
        - {id: "mariadb-12.1", row: "12.1", out: "2025-11-18", short_term: true, ends: {support: {until: "2026-02-13", published: "2026-02-14"}}}
        - {id: "mariadb-12.0", row: "12.0", out: "2025-08-07", short_term: true, ends: {support: {until: "2025-11-18", published: "2025-11-21"}}}
        - {id: "mariadb-11.8", row: "11.8", out: "2025-06-04", ends: {support: {until: "2028-06-04", published: "2025-06-10"}}}
        - {id: "mariadb-11.7", row: "11.7", out: "2025-02-12", short_term: true, ends: {support: {until: "2025-05-12", published: "2025-03-10"}}}
        - {id: "mariadb-11.6", row: "11.6", out: "2024-11-13", short_term: true, ends: {support: {until: "2025-02-13", published: "2025-02-14"}}}
        - {id: "mariadb-11.5", row: "11.5", out: "2024-08-14", short_term: true, ends: {support: {until: "2024-11-21", published: "2024-11-26"}}}
        - {id: "mariadb-11.4", row: "11.4", out: "2024-05-29", ends: {support: {until: "2029-05-29", published: "2024-05-31"}}}
        - {id: "mariadb-11.3", row: "11.3", out: "2024-02-16", short_term: true, ends: {support: {until: "2024-05-29", published: "2024-06-12"}}}
        - {id: "mariadb-11.2", row: "11.2", out: "2023-11-21", short_term: true, ends: {support: {until: "2024-11-21", published: "2023-11-23"}}}
        - {id: "mariadb-11.1", row: "11.1", out: "2023-08-21", short_term: true, ends: {support: {until: "2024-08-21", published: "2023-08-23"}}}
        - {id: "mariadb-11.0", row: "11.0", out: "2023-06-06", short_term: true, ends: {support: {until: "2024-06-06", published: "2023-11-28"}}}
        - {id: "mariadb-10.11", row: "10.11", out: "2023-02-16", ends: {support: {until: "2028-02-16", published: "2023-02-22"}}}
        - {id: "mariadb-10.10", row: "10.10", out: "2022-11-07", short_term: true, ends: {support: {until: "2023-11-17", published: "2022-12-15"}}}
        - {id: "mariadb-10.9", row: "10.9", out: "2022-08-15", short_term: true, ends: {support: {until: "2023-08-22", published: "2022-08-30"}}}
        - {id: "mariadb-10.8", row: "10.8", out: "2022-05-20", short_term: true, ends: {support: {until: "2023-05-20", published: "2022-05-24"}}}
        - {id: "mariadb-10.7", row: "10.7", out: "2022-02-08", short_term: true, ends: {support: {until: "2023-02-09", published: "2023-06-08"}}}
        - {id: "mariadb-10.6", row: "10.6", out: "2021-07-06", ends: {support: {until: "2026-07-06", published: "2021-07-11"}}}
        - {id: "mariadb-10.5", row: "10.5", out: "2020-06-24", ends: {support: {until: "2025-06-24", published: "2020-08-13"}}}
        - {id: "mariadb-10.4", row: "10.4", out: "2019-06-18", ends: {support: {until: "2024-06-18", published: "2019-09-21"}}}
        - {id: "mariadb-10.3", row: "10.3", out: "2018-05-25", ends: {support: {until: "2023-05-25", published: "2019-05-30"}}}
        - {id: "mariadb-10.2", row: "10.2", out: "2017-05-23", ends: {support: {until: "2022-05-23", published: "2019-05-30"}}}
        - {id: "mariadb-10.1", row: "10.1", out: "2015-10-17", ends: {support: {until: "2020-10-17", published: "2019-05-30"}}}
        - {id: "mariadb-10.0", row: "10.0", out: "2014-03-31", ends: {support: {until: "2019-03-31", published: "2019-05-30"}}}
        - {id: "mariadb-5.5", row: "5.5", out: "2012-04-11", ends: {support: {until: "2020-04-11", published: "2019-05-30"}}}
        - {id: "mariadb-13.0", row: "13.0", out: "2026-09-15", short_term: true, ends: {support: "2026-12-31"}}
        - {id: "mariadb-13.1", row: "13.1", out: "2026-11-21", short_term: true, ends: {support: "2027-03-31"}}
