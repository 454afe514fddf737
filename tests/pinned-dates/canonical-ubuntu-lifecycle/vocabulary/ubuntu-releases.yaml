# Made by `supportable policy import-dates`; import again instead of editing.
dates_from: {product: "ubuntu", as_of: "2027-01-02T00:05:48+00:00", revision: "commit d57e334d36b2 of 2027-01-02"}
values:
  nodes.os.release:
    - family: ubuntu
      document: endoflife-ubuntu
      releases:
        - {id: "ubuntu-26.04", row: "26.04", out: "2026-04-23", ends: {support: [{until: "2031-04-30", published: "2026-05-04"}, {until: "2031-05-29", published: "2026-08-21"}], extended: [{until: "2036-04-30", published: "2026-05-04"}, {until: "2036-04-23", published: "2027-01-02"}]}}
        - {id: "ubuntu-25.10", row: "25.10", out: "2025-10-09", short_term: true, ends: {support: [{until: "2026-07-01", published: "2025-10-11"}, {until: "2026-07-09", published: "2027-01-02"}]}}
        - {id: "ubuntu-25.04", row: "25.04", out: "2025-04-17", short_term: true, ends: {support: [{until: "2026-01-17", published: "2025-04-21"}, {until: "2026-01-15", published: "2027-01-02"}]}}
        - {id: "ubuntu-24.10", row: "24.10", out: "2024-10-10", short_term: true, ends: {support: {until: "2025-07-10", published: "2025-04-21"}}}
        - {id: "ubuntu-24.04", row: "24.04", out: "2024-04-25", ends: {support: {until: "2029-05-31", published: "2025-12-27"}, extended: [{until: "2034-05-31", published: "2025-12-27"}, {until: "2034-04-25", published: "2027-01-02"}]}}
        - {id: "ubuntu-23.10", row: "23.10", out: "2023-10-12", short_term: true, ends: {support: {until: "2024-07-12", published: "2025-04-21"}}}
        - {id: "ubuntu-23.04", row: "23.04", out: "2023-04-20", short_term: true, ends: {support: {until: "2024-01-20", published: "2023-04-21"}}}
        - {id: "ubuntu-22.10", row: "22.10", out: "2022-10-20", short_term: true, ends: {support: {until: "2023-07-20", published: "2022-10-21"}}}
        - {id: "ubuntu-22.04", row: "22.04", out: "2022-04-21", ends: {support: [{until: "2027-04-01", published: "2023-01-04"}, {until: "2027-06-01", published: "2026-08-21"}], extended: [{until: "2032-04-09", published: "2023-01-04"}, {until: "2032-04-21", published: "2027-01-02"}]}}
        - {id: "ubuntu-21.10", row: "21.10", out: "2021-10-14", short_term: true, ends: {support: {until: "2022-07-14", published: "2022-10-21"}}}
        - {id: "ubuntu-21.04", row: "21.04", out: "2021-04-22", short_term: true, ends: {support: {until: "2022-01-20", published: "2022-01-22"}}}
        - {id: "ubuntu-20.10", row: "20.10", out: "2020-10-22", short_term: true, ends: {support: {until: "2021-07-22", published: "2021-07-27"}}}
        - {id: "ubuntu-20.04", row: "20.04", out: "2020-04-23", ends: {support: {until: "2025-05-31", published: "2025-03-01"}, extended: [{until: "2030-04-02", published: "2025-03-01"}, {until: "2030-04-23", published: "2027-01-02"}]}}
        - {id: "ubuntu-19.10", row: "19.10", out: "2019-10-17", short_term: true, ends: {support: {until: "2020-07-06", published: "2020-11-12"}}}
        - {id: "ubuntu-19.04", row: "19.04", out: "2019-04-18", short_term: true, ends: {support: {until: "2020-01-23", published: "2020-03-06"}}}
        - {id: "ubuntu-18.10", row: "18.10", out: "2018-10-18", short_term: true, ends: {support: {until: "2019-07-18", published: "2023-02-23"}}}
        - {id: "ubuntu-18.04", row: "18.04", out: "2018-04-26", ends: {support: {until: "2023-05-31", published: "2023-03-16"}, extended: [{until: "2028-04-01", published: "2023-03-16"}, {until: "2028-04-26", published: "2026-08-21"}]}}
        - {id: "ubuntu-17.10", row: "17.10", out: "2017-10-19", short_term: true, ends: {support: {until: "2018-07-19", published: "2023-02-23"}}}
        - {id: "ubuntu-17.04", row: "17.04", out: "2017-04-13", short_term: true, ends: {support: {until: "2018-01-13", published: "2023-02-23"}}}
        - {id: "ubuntu-16.10", row: "16.10", out: "2016-10-13", short_term: true, ends: {support: {until: "2017-07-20", published: "2024-06-14"}}}
        - {id: "ubuntu-16.04", row: "16.04", out: "2016-04-21", ends: {support: {until: "2021-04-02", published: "2020-11-12"}, extended: [{until: none, published: "2020-11-12"}, {until: "2026-04-02", published: "2023-01-04"}]}}
        - {id: "ubuntu-26.10", row: "26.10", out: "2026-10-15", short_term: true, ends: {support: "2027-07-15"}}
