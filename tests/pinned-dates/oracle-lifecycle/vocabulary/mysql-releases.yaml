# Made by `supportable policy import-dates`; import again instead of editing.
dates_from: {product: "mysql", as_of: "2027-01-02T00:05:48+00:00", revision: "commit d57e334d36b2 of 2027-01-02"}
values:
  workload.release:
    - family: mysql
      document: endoflife-mysql
      releases:
        - {id: "mysql-9.7", row: "9.7", out: "2026-04-21", ends: {support: [{until: "2034-04-21", published: "2026-04-23"}, {until: "2034-04-30", published: "2027-01-02"}]}}
        - {id: "mysql-9.6", row: "9.6", out: "2026-01-20", short_term: true, ends: {support: {until: "2026-04-21", published: "2026-04-22"}}}
        - {id: "mysql-9.5", row: "9.5", out: "2025-10-21", short_term: true, ends: {support: {until: "2026-01-20", published: "2026-03-05"}}}
        - {id: "mysql-9.4", row: "9.4", out: "2025-07-22", short_term: true, ends: {support: {until: "2025-10-21", published: "2025-10-23"}}}
        - {id: "mysql-9.3", row: "9.3", out: "2025-04-15", short_term: true, ends: {support: {until: "2025-07-22", published: "2025-07-25"}}}
        - {id: "mysql-9.2", row: "9.2", out: "2025-01-21", short_term: true, ends: {support: {until: "2025-04-15", published: "2025-04-16"}}}
        - {id: "mysql-9.1", row: "9.1", out: "2024-10-15", short_term: true, ends: {support: {until: "2025-01-21", published: "2025-03-26"}}}
        - {id: "mysql-9.0", row: "9.0", out: "2024-07-01", short_term: true, ends: {support: {until: "2024-10-15", published: "2024-10-17"}}}
        - {id: "mysql-8.4", row: "8.4", out: "2024-04-30", ends: {support: {until: "2032-04-30", published: "2024-05-02"}}}
        - {id: "mysql-8.3", row: "8.3", out: "2024-01-16", short_term: true, ends: {support: [{until: "2024-04-10", published: "2024-07-23"}, {until: "2024-04-30", published: "2027-01-02"}]}}
        - {id: "mysql-8.2", row: "8.2", out: "2023-10-25", short_term: true, ends: {support: [{until: "2023-12-14", published: "2024-07-23"}, {until: "2024-01-16", published: "2027-01-02"}]}}
        - {id: "mysql-8.1", row: "8.1", out: "2023-07-18", short_term: true, ends: {support: {until: "2023-10-25", published: "2023-11-02"}}}
        - {id: "mysql-8.0", row: "8.0", out: "2018-04-19", ends: {support: {until: "2026-04-30", published: "2021-05-12"}}}
        - {id: "mysql-5.7", row: "5.7", out: "2015-10-09", ends: {support: {until: "2023-10-31", published: "2021-05-12"}}}
        - {id: "mysql-5.6", row: "5.6", out: "2013-02-01", ends: {support: {until: "2021-02-28", published: "2021-05-12"}}}
        - {id: "mysql-26.7", row: "26.7", out: "2026-07-28", short_term: true, ends: {support: "2026-10-20"}}
        - {id: "mysql-26.10", row: "26.10", out: "2026-10-20", short_term: true, ends: {support: none}}
