# Made by `supportable policy import-dates`; import again instead of editing.
# Data of endoflife.date, Copyright 2020 endoflife.date contributors, under the MIT licence.
pack: "oracle-solaris-lifecycle"
issuer: oracle
subject: "Life cycle of Oracle Solaris, based on endoflife.date community data"
life_cycle: true
revision: "2027-01-05"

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
  - id: endoflife-oracle-solaris
    title: "Oracle Solaris, via endoflife.date"
    author: endoflife.date
    address: "https://www.oracle.com/support/lifetime-support/"
    pinned: https://endoflife.date/oracle-solaris
    revision: "commit a70eca337600 of 2026-08-22"
    not_before: "2023-10-24"
    retrieved: "2027-01-04"
    confidence: secondary
    note: "Community-maintained from the vendor's pages; dates can be wrong and can change. Paid extensions do not count. Sustaining Support follows Extended Support or, if that was not bought, Premier Support. The data has the first day of each month; its last day is used. Each end date counts as known from the oldest commit that has it."
