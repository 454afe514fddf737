# Made by `supportable policy import-dates`; import again instead of editing.
dates_from: {product: "oracle-linux", as_of: "2027-01-02T00:05:48+00:00", revision: "commit d57e334d36b2 of 2027-01-02"}
values:
  nodes.os.release:
    - family: oracle-linux
      document: endoflife-oracle-linux
      releases:
        - {id: "oracle-linux-10", row: "10", out: "2025-06-26", ends: {support: [{until: none, published: "2025-06-27"}, {until: "2035-06-30", published: "2027-01-02"}], extended: [{until: none}, {until: "2038-06-30", published: "2027-01-02"}]}}
        - {id: "oracle-linux-9", row: "9", out: "2022-07-06", ends: {support: {until: "2032-06-30", published: "2023-01-25"}, extended: [{until: none, published: "2023-01-25"}, {until: "2035-06-30", published: "2024-04-27"}]}}
        - {id: "oracle-linux-8", row: "8", out: "2019-07-19", ends: {support: {until: "2029-07-31", published: "2024-04-27"}, extended: {until: "2032-07-31", published: "2024-04-27"}}}
        - {id: "oracle-linux-7", row: "7", out: "2014-07-23", ends: {support: {until: "2024-12-31", published: "2024-04-27"}, extended: [{until: "2028-06-30", published: "2024-04-27"}, {until: "2029-07-31", published: "2027-01-02"}]}}
        - {id: "oracle-linux-6", row: "6", out: "2011-02-12", ends: {support: {until: "2021-03-31", published: "2024-04-27"}, extended: {until: "2024-12-31", published: "2024-04-27"}}}
