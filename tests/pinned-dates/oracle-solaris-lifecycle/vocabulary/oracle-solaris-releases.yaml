# Made by `supportable policy import-dates`; import again instead of editing.
dates_from: {product: "oracle-solaris", as_of: "2027-01-02T00:05:48+00:00", revision: "commit d57e334d36b2 of 2027-01-02"}
values:
  nodes.os.release:
    - family: oracle-solaris
      document: endoflife-oracle-solaris
      releases:
        - {id: "oracle-solaris-11.4", row: "11.4", out: "2018-08-28", ends: {support: {until: "2031-11-30", published: "2023-10-24"}, extended: [{until: none, published: "2023-10-24"}, {until: "2037-11-30", published: "2024-09-05"}]}}
        - {id: "oracle-solaris-11.3", row: "11.3", out: "2015-10-26", ends: {support: {until: "2021-01-31", published: "2023-10-24"}, extended: {until: "2027-01-31", published: "2023-10-24"}}}
        - {id: "oracle-solaris-10", row: "10", out: "2005-01-31", ends: {support: {until: "2018-01-31", published: "2023-10-24"}, extended: {until: "2027-01-31", published: "2023-10-24"}}}
        - {id: "oracle-solaris-9", row: "9", out: "2002-05-28", ends: {support: {until: "2011-10-31", published: "2023-10-24"}, extended: {until: "2014-10-31", published: "2023-10-24"}}}
        - {id: "oracle-solaris-8", row: "8", out: "2000-02-01", ends: {support: {until: "2009-03-31", published: "2023-10-24"}, extended: {until: "2012-03-31", published: "2023-10-24"}}}
