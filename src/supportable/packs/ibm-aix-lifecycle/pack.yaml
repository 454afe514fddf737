# Made by `supportable policy import-dates`; import again instead of editing.
# Data of endoflife.date, Copyright 2020 endoflife.date contributors, under the MIT licence.
pack: "ibm-aix-lifecycle"
issuer: ibm
subject: "Life cycle of AIX, based on endoflife.date community data"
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
  - id: endoflife-ibm-aix
    title: "AIX, via endoflife.date"
    author: endoflife.date
    address: "https://www.ibm.com/support/pages/aix-support-lifecycle-information"
    pinned: https://endoflife.date/ibm-aix
    revision: "commit a70eca337600 of 2026-08-22"
    not_before: "2023-06-14"
    retrieved: "2027-01-03"
    confidence: secondary
    note: "Community-maintained from the vendor's pages; dates can be wrong and can change. Paid extensions do not count. The dates are the end of service pack support for each technology level. Each end date counts as known from the oldest commit that has it."
