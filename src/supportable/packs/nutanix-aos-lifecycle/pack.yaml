# Data of endoflife.date, Copyright 2020 endoflife.date contributors, under the MIT licence.
pack: nutanix-aos-lifecycle
issuer: nutanix
subject: Life cycle of Nutanix AOS, by the community data of endoflife.date
life_cycle: true
revision: "2026-12-25"

tiers:
  - id: within-life-cycle
    label: within its life cycle
    level: full
    why: The last day of support has not passed, or none is named.
  - id: past-maintenance
    label: past its End of Maintenance
    level: limited
    why: Maintenance ends before support does.
  - id: ended
    label: past the end of its life cycle
    level: unsupported
    why: The source calls this day the end of life.

documents:
  - id: endoflife-nutanix-aos
    title: endoflife.date, Nutanix AOS
    address: https://endoflife.date/nutanix-aos
    revision: commit a70eca337600
    retrieved: "2026-12-24"
    confidence: secondary
    note: Kept by a community from the issuer's pages; a day can be wrong, and can change.
