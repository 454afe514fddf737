# Made by `supportable policy import-dates`; import again instead of editing.
# Data of endoflife.date, Copyright 2020 endoflife.date contributors, under the MIT licence.
pack: "canonical-ubuntu-lifecycle"
issuer: canonical
subject: "Life cycle of Ubuntu, based on endoflife.date community data"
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
  - id: endoflife-ubuntu
    title: "Ubuntu, via endoflife.date"
    author: endoflife.date
    address: "https://wiki.ubuntu.com/Releases"
    pinned: https://endoflife.date/ubuntu
    revision: "commit a70eca337600 of 2026-08-22"
    not_before: "2020-03-06"
    retrieved: "2026-12-25"
    confidence: secondary
    note: "Community-maintained from the vendor's pages; dates can be wrong and can change. Paid extensions do not count. For 24.04 the data counts Legacy Support (2036) as Expanded Security Maintenance; its ten years (2034) are used. Each end date counts as known from the oldest commit that has it. Left out: 15.10, 15.04, 14.10, 14.04, 13.10, 13.04, 12.10, 12.04, 11.10, 11.04, 10.10, 10.04, 9.10, 9.04, 8.10, 8.04, 7.10, 7.04, 6.10, 6.06, 5.10, 5.04, 4.10."
