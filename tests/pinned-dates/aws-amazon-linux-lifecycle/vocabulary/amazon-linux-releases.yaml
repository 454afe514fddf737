# Made by `supportable policy import-dates`; import again instead of editing.
dates_from: {product: "amazon-linux", as_of: "2027-01-02T00:05:48+00:00", revision: "commit d57e334d36b2 of 2027-01-02"}
values:
  nodes.os.release:
    - family: amazon-linux
      document: endoflife-amazon-linux
      releases:
        - {id: "amazon-linux-2023", row: "2023", out: "2023-03-01", ends: {support: {until: "2029-06-30", published: "2025-01-15"}}}
        - {id: "amazon-linux-2", row: "2", out: "2018-06-26", ends: {support: {until: "2026-06-30", published: "2024-12-24"}}}
        - {id: "amazon-linux-2018.03", row: "2018.03", out: "2018-04-25", ends: {support: {until: "2023-12-31", published: "2023-07-02"}}}
        - {id: "amazon-linux-2017.09", row: "2017.09", out: "2017-11-03", ends: {support: {until: "2023-12-31", published: "2023-07-02"}}}
        - {id: "amazon-linux-2017.03", row: "2017.03", out: "2017-04-07", ends: {support: {until: "2023-12-31", published: "2023-07-02"}}}
        - {id: "amazon-linux-2016.09", row: "2016.09", out: "2016-11-16", ends: {support: {until: "2023-12-31", published: "2023-07-02"}}}
        - {id: "amazon-linux-2016.03", row: "2016.03", out: "2016-03-22", ends: {support: {until: "2023-12-31", published: "2023-07-02"}}}
        - {id: "amazon-linux-2015.09", row: "2015.09", out: "2015-09-22", ends: {support: {until: "2023-12-31", published: "2023-07-02"}}}
        - {id: "amazon-linux-2015.03", row: "2015.03", out: "2015-03-24", ends: {support: {until: "2023-12-31", published: "2023-07-02"}}}
        - {id: "amazon-linux-2014.09", row: "2014.09", out: "2014-09-23", ends: {support: {until: "2023-12-31", published: "2023-07-02"}}}
        - {id: "amazon-linux-2014.03", row: "2014.03", out: "2014-03-27", ends: {support: {until: "2023-12-31", published: "2023-07-02"}}}
        - {id: "amazon-linux-2013.09", row: "2013.09", out: "2013-09-30", ends: {support: {until: "2023-12-31", published: "2023-07-02"}}}
        - {id: "amazon-linux-2013.03", row: "2013.03", out: "2013-03-27", ends: {support: {until: "2023-12-31", published: "2023-07-02"}}}
        - {id: "amazon-linux-2012.09", row: "2012.09", out: "2012-10-11", ends: {support: {until: "2023-12-31", published: "2023-07-02"}}}
        - {id: "amazon-linux-2012.03", row: "2012.03", out: "2012-03-28", ends: {support: {until: "2023-12-31", published: "2023-07-02"}}}
        - {id: "amazon-linux-2011.09", row: "2011.09", out: "2011-09-26", ends: {support: {until: "2023-12-31", published: "2023-07-02"}}}
        - {id: "amazon-linux-2010.11", row: "2010.11", out: "2010-12-01", ends: {support: {until: "2023-12-31", published: "2023-07-02"}}}
