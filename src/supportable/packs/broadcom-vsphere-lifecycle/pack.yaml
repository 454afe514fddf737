# Data of endoflife.date, Copyright 2020 endoflife.date contributors, under the MIT licence.
pack: broadcom-vsphere-lifecycle
issuer: broadcom
subject: Life cycle of VMware vSphere (ESXi), based on endoflife.date community data
life_cycle: true
revision: "2027-01-05"

tiers:
  - id: general-support
    label: General Support
    level: full
    why: The phase with fixes and full support.
  - id: technical-guidance
    label: Technical Guidance
    level: limited
    why: In this phase, VMware's policy provides help with low-severity issues, but no fixes, security patches or new guest operating systems.
  - id: ended
    label: past the end of its life cycle
    level: unsupported
    why: The data gives no later date for any kind of support.

documents:
  - id: endoflife-vmware-esxi
    title: "VMware ESXi, via endoflife.date"
    author: endoflife.date
    address: "https://support.broadcom.com/group/ecx/productlifecycle"
    pinned: https://endoflife.date/esxi
    revision: commit a70eca337600
    published: "2022-10-23"
    current_on: "2026-08-22"
    retrieved: "2026-12-18"
    confidence: secondary
    note: Community-maintained from the vendor's pages; dates can be wrong and can change. Perpetual licences and their support contracts are not covered here.
  - id: endoflife-vcf
    title: "VMware Cloud Foundation, via endoflife.date"
    author: endoflife.date
    address: "https://support.broadcom.com/group/ecx/productlifecycle"
    pinned: https://endoflife.date/vmware-cloud-foundation
    revision: commit a70eca337600
    current_on: "2026-08-22"
    retrieved: "2027-01-01"
    confidence: secondary
