# Made by `supportable policy import-dates`; import again instead of editing.
dates_from: {product: "sharepoint", as_of: "2027-01-02T00:05:48+00:00", revision: "commit d57e334d36b2 of 2027-01-02"}
values:
  workload.release:
    - family: sharepoint-server
      document: endoflife-sharepoint
      releases:
        - {id: "sharepoint-server-subscription", row: "subscription", out: "2021-11-02", ends: {support: {until: none, published: "2022-10-17"}}}
        - {id: "sharepoint-server-2019", row: "2019", out: "2018-10-22", ends: {support: {until: "2026-07-14", published: "2022-03-20"}}}
        - {id: "sharepoint-server-2016", row: "2016", out: "2016-05-01", ends: {support: {until: "2026-07-14", published: "2022-03-20"}}}
        - {id: "sharepoint-server-2013", row: "2013", out: "2013-01-09", ends: {support: {until: "2023-04-11", published: "2022-06-29"}}}
        - {id: "sharepoint-server-2010", row: "2010", out: "2010-07-05", ends: {support: {until: "2021-04-13", published: "2022-06-29"}}}
        - {id: "sharepoint-server-2007", row: "2007", out: "2007-01-27", ends: {support: {until: "2017-10-10", published: "2022-06-29"}}}
