# Made by `supportable policy import-dates`; import again instead of editing.
# Data of endoflife.date, Copyright 2020 endoflife.date contributors, under the MIT licence.
pack: "red-hat-rhel-lifecycle"
issuer: red-hat
subject: "Life cycle of Red Hat Enterprise Linux, based on endoflife.date community data"
life_cycle: true
revision: "2027-01-05"

tiers:
  - id: within-life-cycle
    label: within its life cycle
    level: full
    why: The release's end-of-support date has not passed, or the data gives none.
  - id: extended-life-phase
    label: Extended Life Phase
    level: limited
    why: >-
      In the data, Maintenance Support is followed by the Extended Life Phase, which gives access to documentation and support. Fixes
      require Extended Life Cycle Support, which is sold separately and is not counted.
  - id: ended
    label: past the end of its life cycle
    level: unsupported
    why: >-
      This is the last date that the data gives for the release; it mentions no later support.

documents:
  - id: endoflife-rhel
    title: "Red Hat Enterprise Linux, via endoflife.date"
    author: endoflife.date
    address: "https://access.redhat.com/support/policy/updates/errata"
    pinned: https://endoflife.date/rhel
    revision: "commit a70eca337600 of 2026-08-22"
    not_before: "2021-08-15"
    retrieved: "2026-12-25"
    confidence: secondary
    note: "Community-maintained from the vendor's pages; dates can be wrong and can change. Paid extensions do not count. It has one date for each major release, and does not say which minor releases still receive fixes. Each end date counts as known from the oldest commit that has it. Left out: 4."
