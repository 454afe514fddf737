# Made by `supportable policy import-dates`; import again instead of editing.
# Data of endoflife.date, Copyright 2020 endoflife.date contributors, under the MIT licence.
pack: "red-hat-rhel-lifecycle"
issuer: red-hat
subject: "Life cycle of Red Hat Enterprise Linux, by the community data of endoflife.date"
life_cycle: true
revision: "2026-12-25"

tiers:
  - id: within-life-cycle
    label: within its life cycle
    level: full
    why: The data names a day until which the release is supported, or none, and that day has not passed.
  - id: extended-life-phase
    label: Extended Life Phase
    level: limited
    why: >-
      After Maintenance Support the file names the Extended Life Phase, which gives access to documentation and support; fixes come only
      with Extended Life Cycle Support, which has to be bought in addition and is not counted.
  - id: ended
    label: past the end of its life cycle
    level: unsupported
    why: >-
      This is the last day that the data gives for the release; nothing in it says that any help is given later.

documents:
  - id: endoflife-rhel
    title: "endoflife.date, Red Hat Enterprise Linux"
    address: https://endoflife.date/rhel
    revision: "commit a70eca337600 of 2026-08-22"
    not_before: "2021-08-15"
    retrieved: "2026-12-25"
    confidence: secondary
    note: "Kept by a community from the issuer's pages; a day can be wrong, and can change. What is bought in addition does not count. It has one day for each major release; which minor releases still get fixes it does not say. Each end counts as known from the oldest commit that has it. Left out: 4."
