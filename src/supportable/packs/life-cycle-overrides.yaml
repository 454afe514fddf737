# Dates that `policy update --dates` leaves as the release's entry has them, because the vendor differs from endoflife.date.
# `product` and `release` are endoflife.date's names. `date` is `out` or the name of an end. `instead_of` is endoflife.date's date.
overrides:
  - {product: windows-server, release: "2016", date: extended, instead_of: "2030-01-12",
     source: "Microsoft's life-cycle page for Windows Server 2016, end of ESU Year 3"}
  - {product: msexchange, release: "2013", date: out, instead_of: "2013-01-09",
     source: "Microsoft, Exchange Server build numbers and release dates"}
  - {product: xcp-ng, release: "8.2", date: support, instead_of: "2025-06-25",
     source: "XCP-ng documentation, Releases, commit fc40a424215f"}
  - {product: mssqlserver, release: 12.0-sp3, date: extended, instead_of: "2027-07-12",
     source: "Microsoft, When is the end of support for SQL Server 2014 and SQL Server 2016?"}
  - {product: ubuntu, release: "22.04", date: support, instead_of: "2027-04-01",
     source: "Ubuntu project documentation, List of releases, commit 67ba22fcebbc: June 2027; the day is from distro-info-data"}
  - {product: ubuntu, release: "26.04", date: support, instead_of: "2031-04-30",
     source: "Ubuntu project documentation, List of releases, commit 67ba22fcebbc: May 2031; the day is from distro-info-data"}
  - {product: ubuntu, release: "18.04", date: extended, instead_of: "2028-04-01",
     source: "Ubuntu project documentation, List of releases, commit 67ba22fcebbc: April 2028; the day is from distro-info-data"}
