# Data of endoflife.date, Copyright 2020 endoflife.date contributors, under the MIT licence.
pack: nutanix-aos-lifecycle
issuer: nutanix
subject: Life cycle of Nutanix AOS, based on endoflife.date community data
life_cycle: true
revision: "2027-01-05"

tiers:
  - id: within-life-cycle
    label: within its life cycle
    level: full
    why: The end-of-support date has not passed, or none is given.
  - id: past-maintenance
    label: past its End of Maintenance
    level: limited
    why: Maintenance ends before support does.
  - id: ended
    label: past the end of its life cycle
    level: unsupported
    why: The source calls this date the end of life.

documents:
  - id: endoflife-nutanix-aos
    title: "Nutanix AOS, via endoflife.date"
    author: endoflife.date
    address: "https://www.nutanix.com/support-services/product-support/support-policies-and-faqs"
    pinned: https://endoflife.date/nutanix-aos
    revision: commit a70eca337600
    retrieved: "2026-12-24"
    confidence: secondary
    note: Community-maintained from the vendor's pages; dates can be wrong and can change.
