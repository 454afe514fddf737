# The dates of each release of Windows Server. `support` is the end of Extended support, `extended` that of Extended Security Updates.
# Builds: endoflife.date, products/windows-server.md. 3790 is both 2003 and 2003 R2, and stands for neither.
# Functional levels: learn.microsoft.com, Cluster OS Rolling Upgrade.

dates_from: {product: "windows-server", as_of: "2027-01-02T00:05:48+00:00", revision: "commit d57e334d36b2 of 2027-01-02"}

values:
  nodes.os.release:
    # The release dates of the service packs of Windows Server 2003 are from endoflife.date (`releaseDate`, commit a70eca337600).
    - family: windows
      document: microsoft-lifecycle-data
      releases:
        - {id: windows-server-2003, out: "2003-05-28", ends: {mainstream: "2010-07-13"}}
        - {id: windows-server-2003, row: windows-server-2003-original, with: {nodes.os.service_pack: 0}, ends: {support: "2007-04-10"}}
        - {id: windows-server-2003, row: windows-server-2003-sp1, with: {nodes.os.service_pack: 1}, out: "2005-03-30",
           ends: {support: "2009-04-14"}}
        - {id: windows-server-2003, row: windows-server-2003-sp2, with: {nodes.os.service_pack: 2}, out: "2007-03-13",
           ends: {support: "2015-07-14"}}
        - {id: windows-server-2003-r2, out: "2006-03-05", ends: {mainstream: "2010-07-13"}}
        - {id: windows-server-2003-r2, row: windows-server-2003-r2-before-sp2, with: {nodes.os.service_pack: {at_most: 1}},
           ends: {support: "2009-04-14"}}
        - {id: windows-server-2003-r2, row: windows-server-2003-r2-sp2, with: {nodes.os.service_pack: 2}, out: "2007-03-13",
           ends: {support: "2015-07-14"}}
        - {id: windows-server-2008, out: "2008-05-06", shown_as: {build: "6.0.6003"},
           ends: {mainstream: "2015-01-13"}}
        - {id: windows-server-2008, row: windows-server-2008-original, with: {nodes.os.service_pack: {at_most: 1}},
           ends: {support: "2011-07-12"}}
        - {id: windows-server-2008, row: windows-server-2008-sp2, with: {nodes.os.service_pack: 2}, out: "2009-04-29",
           ends: {support: "2020-01-14"}}
        - {id: windows-server-2008-r2, out: "2009-10-22", shown_as: {build: "6.1.7601"},
           ends: {mainstream: "2015-01-13"}}
        - {id: windows-server-2008-r2, row: windows-server-2008-r2-original, with: {nodes.os.service_pack: 0},
           ends: {support: "2013-04-09"}}
        - {id: windows-server-2008-r2, row: windows-server-2008-r2-sp1, with: {nodes.os.service_pack: 1}, out: "2011-02-22",
           ends: {support: "2020-01-14"}}
        - {id: windows-server-2012, out: "2012-10-30", shown_as: {build: "6.2.9200"},
           ends: {support: "2023-10-10", mainstream: "2018-10-09", extended: "2026-10-13"}}
        - {id: windows-server-2012-r2, out: "2013-11-25", shown_as: {build: "6.3.9600", functional_level: "8"},
           ends: {support: "2023-10-10", mainstream: "2018-10-09", extended: "2026-10-13"}}
        - {id: windows-server-2016, out: "2016-10-15", shown_as: {build: "10.0.14393", functional_level: "9"},
           ends: {support: "2027-01-12", mainstream: "2022-01-11", extended: {until: "2030-01-08", published: "2026-05-27"}}}
        - {id: windows-server-2019, out: "2018-11-13", shown_as: {build: "10.0.17763", functional_level: "10"},
           ends: {support: "2029-01-09", mainstream: "2024-01-09"}}
        - {id: windows-server-2022, out: "2021-08-18", shown_as: {build: "10.0.20348", functional_level: "11"},
           ends: {support: [{until: none}, {until: "2031-10-14", published: "2021-08-18"}],
                  mainstream: [{until: none}, {until: "2026-10-13", published: "2021-08-18"}]}}
    - family: windows
      document: endoflife-windows-server
      releases:
        - {id: windows-2000, out: "2000-02-17", shown_as: {build: "5.0.2195"},
           ends: {support: "2010-07-13"}}
        - {id: windows-server-2025, out: "2024-11-01", shown_as: {build: "10.0.26100", functional_level: "12"},
           ends: {support: [{until: none}, {until: "2034-10-10", published: "2024-11-01"},
                            {until: "2034-11-14", published: "2026-07-20"}],
                  mainstream: [{until: none}, {until: "2029-10-09", published: "2024-11-01"},
                               {until: "2029-11-13", published: "2026-07-20"}]}}
