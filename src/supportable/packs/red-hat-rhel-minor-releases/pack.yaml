pack: red-hat-rhel-minor-releases
issuer: red-hat
subject: End dates of fixes for each minor release of Red Hat Enterprise Linux
life_cycle: true
revision: "2027-01-05.1"

tiers:
  - id: gets-fixes
    label: receives fixes
    level: full
    why: At least one update stream of the minor release still runs.
  - id: no-more-fixes
    label: the minor release no longer receives fixes
    level: limited
    why: Red Hat's service calls such a minor release retired, but it still belongs to a major release that is in support.

release_pages:
  rhel-8: https://access.redhat.com/support/policy/updates/errata
  rhel-9: https://access.redhat.com/support/policy/updates/errata
  rhel-10: https://access.redhat.com/support/policy/updates/errata

documents:
  - id: rhel-roadmap
    title: Red Hat Insights, RHEL roadmap
    address: https://github.com/RedHatInsights/digital-roadmap-backend/blob/6fb8796f0884d4a54d972408cb95d4f73a3d7e8e/src/roadmap/data/systems.py
    revision: commit 6fb8796f0884, data of 2025-09-12, unchanged at 0bab00a11f97
    current_on: "2026-12-17"
    retrieved: "2026-12-25"
    confidence: code
    note: >-
      Standard updates end with the next minor release, so those ends after September 2025 were only planned.
      Enhanced EUS gets the dates of Update Services for SAP, and those for Extended Life Cycle follow a secondary source. For 8.10, the RHEL 8 date is used; its
      own row ends two weeks earlier.
  - id: rhel-extended-life-cycle
    title: Red Hat Enterprise Linux Life Cycle, Extended Life Cycle (ELC), via redhat-lifecycle-graph
    author: redhat-lifecycle-graph
    address: https://access.redhat.com/support/policy/updates/errata
    pinned: https://github.com/mmayeras/redhat-lifecycle-graph/blob/16550b1af9ae6ae89b9bf6bae990f3165d467271/LIFECYCLE.md
    revision: commit 16550b1af9ae
    retrieved: "2026-12-31"
    confidence: secondary
    note: >-
      Red Hat's own page was not available. The ends are computed from the release dates of the roadmap, and so count as planned. That
      10.0 has no such offer is from a later revision of this text.
