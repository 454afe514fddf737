pack: proxmox-ve-lifecycle
issuer: proxmox
subject: Life cycle of Proxmox VE
life_cycle: true
revision: "2027-01-05"

tiers:
  - id: within-life-cycle
    label: within its life cycle
    level: full
    why: The end-of-support date has not passed, or none is given.
  - id: ended
    label: past the end of its life cycle
    level: unsupported
    why: The source calls this date the end of life.

documents:
  - id: pve-faq
    title: Proxmox VE Administration Guide, Frequently Asked Questions
    address: https://pve.proxmox.com/pve-docs/chapter-pve-faq.html
    pinned: https://github.com/proxmox/pve-docs/blob/e5010dcea566a205770572cfbc5fe0af220d5077/pve-faq.adoc
    revision: commit e5010dcea566
    current_on: "2026-04-30"
    retrieved: "2026-12-24"
    confidence: part
    note: The manual does not mention guest clusters.
