pack: red-hat-rhel-minor-releases
issuer: red-hat
subject: Until when each minor release of Red Hat Enterprise Linux gets fixes
life_cycle: true
revision: "2026-12-25"

tiers:
  - id: gets-fixes
    label: gets fixes
    level: full
    why: The data gives days and no grades, so it lowers no verdict unless fixes for the minor release are asked for.
  - id: no-more-fixes
    label: the minor release gets no more fixes
    level: limited
    why: A minor release without fixes still belongs to a major release that is in support.

documents:
  - id: rhel-roadmap
    title: Red Hat Insights, life-cycle dates of the RHEL roadmap
    address: https://github.com/RedHatInsights/digital-roadmap-backend/blob/6fb8796f0884d4a54d972408cb95d4f73a3d7e8e/src/roadmap/data/systems.py
    revision: commit 6fb8796f0884, data of 2025-09-12
    retrieved: "2026-12-25"
    confidence: code
    note: Days after September 2025 were planned then, and may be off by some days. It has no days for Enhanced EUS and Extended Life Cycle Premium. For 8.10 the day of RHEL 8 is taken; its own row ends two weeks earlier.
