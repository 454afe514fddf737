# Made by `supportable policy import-dates`; import again instead of editing.
# Data of endoflife.date, Copyright 2020 endoflife.date contributors, under the MIT licence.
pack: "debian-lifecycle"
issuer: debian
subject: "Life cycle of Debian, based on endoflife.date community data"
life_cycle: true
revision: "2027-01-05"

tiers:
  - id: within-life-cycle
    label: within its life cycle
    level: full
    why: The release's end-of-support date has not passed, or the data gives none.
  - id: long-term-support
    label: Debian LTS
    level: limited
    why: >-
      In the data, a separate group takes over from the security team, for fewer architectures and not for all packages.
  - id: ended
    label: past the end of its life cycle
    level: unsupported
    why: >-
      This is the last date that the data gives for the release; it mentions no later support.

documents:
  - id: endoflife-debian
    title: "Debian, via endoflife.date"
    author: endoflife.date
    address: "https://wiki.debian.org/DebianReleases"
    pinned: https://endoflife.date/debian
    revision: "commit a70eca337600 of 2026-08-22"
    not_before: "2022-05-30"
    retrieved: "2026-12-26"
    confidence: secondary
    note: "Community-maintained from the vendor's pages; dates can be wrong and can change. Paid extensions do not count. Extended LTS, which is commercial and not a Debian project, is not in the data. Each end date counts as known from the oldest commit that has it. Left out: 5, 4, 3.1, 3.0, 2.2, 2.1, 2.0, 1.3, 1.2, 1.1."
