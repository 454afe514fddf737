# Made by `supportable policy import-dates`; import again instead of editing.
dates_from: {product: "centos-stream", as_of: "2027-01-02T00:05:48+00:00", revision: "commit d57e334d36b2 of 2027-01-02"}
values:
  nodes.os.release:
    - family: centos-stream
      document: endoflife-centos-stream
      releases:
        - {id: "centos-stream-10", row: "10", out: "2024-12-12", ends: {support: {until: "2030-05-31", published: "2026-07-22"}}}
        - {id: "centos-stream-9", row: "9", out: "2021-09-15", ends: {support: {until: "2027-05-31", published: "2023-05-10"}}}
        - {id: "centos-stream-8", row: "8", out: "2019-09-24", ends: {support: {until: "2024-05-31", published: "2023-05-10"}}}
