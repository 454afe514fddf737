# Data of endoflife.date, Copyright 2020 endoflife.date contributors, under the MIT licence.
pack: broadcom-vsphere-lifecycle
issuer: broadcom
subject: Life cycle of VMware vSphere (ESXi), by the community data of endoflife.date
life_cycle: true
revision: "2026-12-18"

tiers:
  - id: general-support
    label: General Support
    level: full
    why: The phase with fixes and help for everything.
  - id: technical-guidance
    label: Technical Guidance
    level: limited
    why: VMware's policy gives help for issues of low severity in this phase, and no fixes, security patches or new guest systems.
  - id: ended
    label: past the end of its life cycle
    level: unsupported
    why: The data gives no day on which any help is given later.

documents:
  - id: endoflife-vmware-esxi
    title: endoflife.date, VMware ESXi
    address: https://endoflife.date/esxi
    revision: commit a70eca337600
    published: "2022-10-23"
    retrieved: "2026-12-18"
    confidence: secondary
    note: Kept by a community from the issuer's pages; a day can be wrong, and can change. Perpetual licences and their support contracts are a matter of their own.
