# Made by `supportable policy import-dates`; import again instead of editing.
# Data of endoflife.date, Copyright 2020 endoflife.date contributors, under the MIT licence.
pack: "microsoft-sql-server-lifecycle"
issuer: microsoft
subject: "Life cycle of Microsoft SQL Server, based on endoflife.date community data"
life_cycle: true
revision: "2027-01-05"

tiers:
  - id: within-life-cycle
    label: within its life cycle
    level: full
    why: The release's end-of-support date has not passed, or the data gives none.
  - id: ended
    label: past the end of its life cycle
    level: unsupported
    why: >-
      The data gives this date as the end of all support except paid extensions.

release_pages:
  "sql-server-2005": https://learn.microsoft.com/lifecycle/products/microsoft-sql-server-2005
  "sql-server-2008": https://learn.microsoft.com/lifecycle/products/microsoft-sql-server-2008
  "sql-server-2008-r2": https://learn.microsoft.com/lifecycle/products/microsoft-sql-server-2008-r2
  "sql-server-2012": https://learn.microsoft.com/lifecycle/products/microsoft-sql-server-2012
  "sql-server-2014": https://learn.microsoft.com/lifecycle/products/sql-server-2014
  "sql-server-2016": https://learn.microsoft.com/lifecycle/products/sql-server-2016
  "sql-server-2017": https://learn.microsoft.com/lifecycle/products/sql-server-2017
  "sql-server-2019": https://learn.microsoft.com/lifecycle/products/sql-server-2019
  "sql-server-2022": https://learn.microsoft.com/lifecycle/products/sql-server-2022
  "sql-server-2025": https://learn.microsoft.com/lifecycle/products/sql-server-2025

documents:
  - id: endoflife-mssqlserver
    title: "Microsoft SQL Server, via endoflife.date"
    author: endoflife.date
    address: "https://learn.microsoft.com/lifecycle/products/?terms=SQL%20Server"
    pinned: https://endoflife.date/mssqlserver
    revision: "commit a70eca337600 of 2026-08-22"
    not_before: "2020-02-11"
    retrieved: "2026-12-25"
    confidence: secondary
    note: "Community-maintained from the vendor's pages; dates can be wrong and can change. Paid extensions do not count. For SQL Server 2014 Microsoft itself gives 8 July 2027 as the last day of Extended Security Updates. Each end date counts as known from the oldest commit that has it. Left out: 13.0-sp3-acp, 8.0-sp4, 7.0-sp4, 6.50-sp5a, 6.0-sp3."
