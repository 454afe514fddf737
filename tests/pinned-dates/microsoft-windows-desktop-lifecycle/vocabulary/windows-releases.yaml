# Made by `supportable policy import-dates`; import again instead of editing.
dates_from: {product: "windows", as_of: "2027-01-02T00:05:48+00:00", revision: "commit d57e334d36b2 of 2027-01-02"}
values:
  nodes.os.release:
    - family: windows-desktop
      document: endoflife-windows
      releases:
        - {id: "windows-desktop-8.1", row: "8.1", out: "2013-11-13", ends: {support: {until: "2023-01-10", published: "2019-05-30"}}}
        - {id: "windows-desktop-8", row: "8", out: "2012-10-30", ends: {support: {until: "2016-01-12", published: "2022-04-19"}}}
        - {id: "windows-desktop-7", row: "7-sp1", out: "2011-02-22", ends: {support: {until: "2020-01-14", published: "2023-10-25"}}}
        - {id: "windows-desktop-vista", row: "6-sp2", out: "2009-04-29", ends: {support: {until: "2017-04-11", published: "2023-10-25"}}}
        - {id: "windows-desktop-xp", row: "5-sp3", out: "2008-04-21", ends: {support: {until: "2014-04-08", published: "2023-10-25"}}}
