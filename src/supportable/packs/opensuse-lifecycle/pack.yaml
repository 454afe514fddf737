# Made by `supportable policy import-dates`; import again instead of editing.
# Data of endoflife.date, Copyright 2020 endoflife.date contributors, under the MIT licence.
pack: "opensuse-lifecycle"
issuer: opensuse
subject: "Life cycle of openSUSE, based on endoflife.date community data"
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
  - id: endoflife-opensuse
    title: "openSUSE, via endoflife.date"
    author: endoflife.date
    address: "https://en.opensuse.org/Lifetime"
    pinned: https://endoflife.date/opensuse
    revision: "commit a70eca337600 of 2026-08-22"
    not_before: "2021-07-15"
    retrieved: "2027-01-03"
    confidence: secondary
    note: "Community-maintained from the vendor's pages; dates can be wrong and can change. Paid extensions do not count. Each end date counts as known from the oldest commit that has it."
