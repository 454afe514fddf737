# Made by `supportable policy import-dates`; import again instead of editing.
# Data of endoflife.date, Copyright 2020 endoflife.date contributors, under the MIT licence.
pack: "postgresql-lifecycle"
issuer: postgresql
subject: "Life cycle of PostgreSQL, by the community data of endoflife.date"
life_cycle: true
revision: "2026-12-25"

tiers:
  - id: within-life-cycle
    label: within its life cycle
    level: full
    why: The data names a day until which the release is supported, or none, and that day has not passed.
  - id: ended
    label: past the end of its life cycle
    level: unsupported
    why: >-
      The data calls this day the end of all support that is not paid for in addition.

documents:
  - id: endoflife-postgresql
    title: "endoflife.date, PostgreSQL"
    address: https://endoflife.date/postgresql
    revision: "commit a70eca337600 of 2026-08-22"
    not_before: "2019-05-30"
    retrieved: "2026-12-25"
    confidence: secondary
    note: "Kept by a community from the issuer's pages; a day can be wrong, and can change. What is bought in addition does not count. Each end counts as known from the oldest commit that has it. Left out: 9.2, 9.1, 9.0, 8.4, 8.3, 8.2, 8.1, 8.0, 7.4, 7.3, 7.2, 7.1, 7.0, 6.5, 6.4, 6.3."
