# Made by `supportable policy import-dates`; import again instead of editing.
dates_from: {product: "rocky-linux", as_of: "2027-01-02T00:05:48+00:00", revision: "commit d57e334d36b2 of 2027-01-02"}
values:
  nodes.os.release:
    - family: rocky-linux
      document: endoflife-rocky-linux
      releases:
        - {id: "rocky-linux-10", row: "10", out: "2025-06-11", ends: {support: {until: "2035-05-31", published: "2025-06-12"}}}
        - {id: "rocky-linux-9", row: "9", out: "2022-07-14", ends: {support: {until: "2032-05-31", published: "2022-07-15"}}}
        - {id: "rocky-linux-8", row: "8", out: "2021-05-01", ends: {support: {until: "2029-05-31", published: "2021-11-03"}}}
