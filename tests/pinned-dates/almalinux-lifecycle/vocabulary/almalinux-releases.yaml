# Made by `supportable policy import-dates`; import again instead of editing.
dates_from: {product: "almalinux", as_of: "2027-01-02T00:05:48+00:00", revision: "commit d57e334d36b2 of 2027-01-02"}
values:
  nodes.os.release:
    - family: almalinux
      document: endoflife-almalinux
      releases:
        - {id: "almalinux-10", row: "10", out: "2025-05-27", ends: {support: {until: "2035-05-31", published: "2025-05-28"}}}
        - {id: "almalinux-9", row: "9", out: "2022-05-26", ends: {support: {until: "2032-05-31", published: "2022-05-30"}}}
        - {id: "almalinux-8", row: "8", out: "2021-03-30", ends: {support: {until: "2029-05-31", published: "2026-05-27"}}}
