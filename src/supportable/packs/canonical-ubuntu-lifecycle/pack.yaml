# Made by `supportable policy import-dates`; import again instead of editing.
# Data of endoflife.date, Copyright 2020 endoflife.date contributors, under the MIT licence.
pack: "canonical-ubuntu-lifecycle"
issuer: canonical
subject: "Life cycle of Ubuntu, by the community data of endoflife.date"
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
  - id: endoflife-ubuntu
    title: "endoflife.date, Ubuntu"
    address: https://endoflife.date/ubuntu
    revision: "commit a70eca337600 of 2026-08-22"
    not_before: "2020-11-12"
    retrieved: "2026-12-25"
    confidence: secondary
    note: "Kept by a community from the issuer's pages; a day can be wrong, and can change. What is bought in addition does not count. For 24.04 the data counts Legacy Support (2036) as Expanded Security Maintenance; its ten years (2034) are taken. Each end counts as known from the oldest commit that has it. Left out: 25.10, 25.04, 24.10, 23.10, 23.04, 22.10, 21.10, 21.04, 20.10, 19.10, 19.04, 18.10, 17.10, 17.04, 16.10, 15.10, 15.04, 14.10, 14.04, 13.10, 13.04, 12.10, 12.04, 11.10, 11.04, 10.10, 10.04, 9.10, 9.04, 8.10, 8.04, 7.10, 7.04, 6.10, 6.06, 5.10, 5.04, 4.10."
