pack: xcp-ng-lifecycle
issuer: xcp-ng
subject: Life cycle of XCP-ng
life_cycle: true
revision: "2027-01-05.1"

tiers:
  - id: within-life-cycle
    label: within its life cycle
    level: full
    why: The end-of-support date has not passed.
  - id: ended
    label: past the end of its life cycle
    level: unsupported
    why: The source calls this date the end of support.

documents:
  - id: endoflife-xcp-ng
    title: XCP-ng documentation, Releases
    address: https://docs.xcp-ng.org/releases/
    pinned: https://github.com/xcp-ng/xcp-ng-org/blob/fc40a424215f55caa454b031a3aedb6481028c4f/docs/releases/releases.md
    revision: commit fc40a424215f
    current_on: "2026-08-06"
    retrieved: "2026-12-26"
    confidence: part
    note: >-
      Releases before 7.4 are evaluated with the end date of 7.4. For 8.2, endoflife.date still has 2025-06-25, the end date that was first
      announced.
