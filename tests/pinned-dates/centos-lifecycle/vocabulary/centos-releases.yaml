# Made by `supportable policy import-dates`; import again instead of editing.
dates_from: {product: "centos", as_of: "2027-01-02T00:05:48+00:00", revision: "commit d57e334d36b2 of 2027-01-02"}
values:
  nodes.os.release:
    - family: centos
      document: endoflife-centos
      releases:
        - {id: "centos-8", row: "8", out: "2019-09-24", ends: {support: {until: "2021-12-31", published: "2020-12-09"}}}
        - {id: "centos-7", row: "7", out: "2014-07-07", ends: {support: {until: "2024-06-30", published: "2019-05-30"}}}
        - {id: "centos-6", row: "6", out: "2011-07-10", ends: {support: {until: "2020-11-30", published: "2019-05-30"}}}
        - {id: "centos-5", row: "5", out: "2007-04-12", ends: {support: {until: "2017-03-31", published: "2023-04-07"}}}
