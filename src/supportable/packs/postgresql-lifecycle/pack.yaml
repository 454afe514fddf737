# Made by `supportable policy import-dates`; import again instead of editing.
# Data of endoflife.date, Copyright 2020 endoflife.date contributors, under the MIT licence.
pack: "postgresql-lifecycle"
issuer: postgresql
subject: "Life cycle of PostgreSQL, based on endoflife.date community data"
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

documents:
  - id: endoflife-postgresql
    title: "PostgreSQL, via endoflife.date"
    author: endoflife.date
    address: "https://www.postgresql.org/support/versioning/"
    pinned: https://endoflife.date/postgresql
    revision: "commit a70eca337600 of 2026-08-22"
    not_before: "2019-05-30"
    retrieved: "2026-12-25"
    confidence: secondary
    note: "Community-maintained from the vendor's pages; dates can be wrong and can change. Paid extensions do not count. Each end date counts as known from the oldest commit that has it. Left out: 9.2, 9.1, 9.0, 8.4, 8.3, 8.2, 8.1, 8.0, 7.4, 7.3, 7.2, 7.1, 7.0, 6.5, 6.4, 6.3."
