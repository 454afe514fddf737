# Made by `supportable policy import-dates`; import again instead of editing.
# Data of endoflife.date, Copyright 2020 endoflife.date contributors, under the MIT licence.
pack: "oracle-lifecycle"
issuer: oracle
subject: "Life cycle of Oracle Linux, Oracle Database, MySQL, based on endoflife.date community data"
life_cycle: true
revision: "2027-01-05.1"

tiers:
  - id: within-life-cycle
    label: within its life cycle
    level: full
    why: The release's end-of-support date has not passed, or the data gives none.
  - id: sustaining-support
    label: Sustaining Support
    level: limited
    why: >-
      It offers help but no new fixes. In the data it follows Premier Support for MySQL, has no dates for Oracle Database, and follows
      Extended Support for Oracle Linux. We assume that it begins as early for the last two as for MySQL.

documents:
  - id: endoflife-oracle-linux
    title: "Oracle Linux, via endoflife.date"
    author: endoflife.date
    address: "https://www.oracle.com/a/ocom/docs/elsp-lifetime-069338.pdf"
    pinned: https://endoflife.date/oracle-linux
    revision: "commit a70eca337600 of 2026-08-22"
    not_before: "2023-01-25"
    retrieved: "2026-12-25"
    confidence: secondary
    note: "Community-maintained from the vendor's pages; dates can be wrong and can change. Paid extensions do not count. Each end date counts as known from the oldest commit that has it."
  - id: endoflife-oracle-database
    title: "Oracle Database, via endoflife.date"
    author: endoflife.date
    address: "https://support.oracle.com/knowledge/Oracle%20Database%20Products/742060_1.html"
    pinned: https://endoflife.date/oracle-database
    revision: "commit a70eca337600 of 2026-08-22"
    not_before: "2023-03-11"
    retrieved: "2026-12-25"
    confidence: secondary
    note: "Community-maintained from the vendor's pages; dates can be wrong and can change. Paid extensions do not count. Each end date counts as known from the oldest commit that has it. Left out: 10.1, 9.2, 9.0."
  - id: endoflife-mysql
    title: "MySQL, via endoflife.date"
    author: endoflife.date
    address: "https://www.oracle.com/us/support/library/lifetime-support-technology-069183.pdf"
    pinned: https://endoflife.date/mysql
    revision: "commit a70eca337600 of 2026-08-22"
    not_before: "2021-05-12"
    retrieved: "2026-12-25"
    confidence: secondary
    note: "Community-maintained from the vendor's pages; dates can be wrong and can change. Paid extensions do not count. Each end date counts as known from the oldest commit that has it. Left out: 5.5."
