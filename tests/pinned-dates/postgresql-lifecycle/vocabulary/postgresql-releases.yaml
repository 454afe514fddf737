# Made by `supportable policy import-dates`; import again instead of editing.
dates_from: {product: "postgresql", as_of: "2027-01-02T00:05:48+00:00", revision: "commit d57e334d36b2 of 2027-01-02"}
values:
  workload.release:
    - family: postgresql
      document: endoflife-postgresql
      releases:
        - {id: "postgresql-19", row: "19", out: "2026-11-19", ends: {support: {until: "2031-11-19", published: "2026-11-19"}}}
        - {id: "postgresql-18", row: "18", out: "2025-09-25", ends: {support: {until: "2030-11-14", published: "2025-09-26"}}}
        - {id: "postgresql-17", row: "17", out: "2024-09-26", ends: {support: {until: "2029-11-08", published: "2024-09-26"}}}
        - {id: "postgresql-16", row: "16", out: "2023-09-14", ends: {support: {until: "2028-11-09", published: "2023-09-14"}}}
        - {id: "postgresql-15", row: "15", out: "2022-10-13", ends: {support: {until: "2027-11-11", published: "2022-10-14"}}}
        - {id: "postgresql-14", row: "14", out: "2021-09-30", ends: {support: {until: "2026-11-12", published: "2024-03-05"}}}
        - {id: "postgresql-13", row: "13", out: "2020-09-24", ends: {support: {until: "2025-11-13", published: "2020-12-02"}}}
        - {id: "postgresql-12", row: "12", out: "2019-10-03", ends: {support: {until: "2024-11-21", published: "2024-11-19"}}}
        - {id: "postgresql-11", row: "11", out: "2018-10-18", ends: {support: {until: "2023-11-09", published: "2019-05-30"}}}
        - {id: "postgresql-10", row: "10", out: "2017-10-05", ends: {support: {until: "2022-11-10", published: "2019-05-30"}}}
        - {id: "postgresql-9.6", row: "9.6", out: "2016-09-29", ends: {support: {until: "2021-11-11", published: "2019-05-30"}}}
        - {id: "postgresql-9.5", row: "9.5", out: "2016-01-07", ends: {support: {until: "2021-02-11", published: "2019-05-30"}}}
        - {id: "postgresql-9.4", row: "9.4", out: "2014-12-18", ends: {support: {until: "2020-02-13", published: "2019-05-30"}}}
        - {id: "postgresql-9.3", row: "9.3", out: "2013-09-09", ends: {support: {until: "2018-11-08", published: "2019-05-30"}}}
