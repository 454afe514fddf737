pack: xcp-ng-lifecycle
issuer: xcp-ng
subject: Life cycle of XCP-ng
life_cycle: true
revision: "2026-12-25"

tiers:
  - id: within-life-cycle
    label: within its life cycle
    level: full
    why: The last day of support has not passed.
  - id: ended
    label: past the end of its life cycle
    level: unsupported
    why: The source calls this day the end of support.

documents:
  - id: endoflife-xcp-ng
    title: endoflife.date, XCP-ng
    address: https://github.com/endoflife-date/endoflife.date/blob/a70eca337600e7d721dc48112c271f98661d208b/products/xcp-ng.md
    revision: commit a70eca337600
    retrieved: "2026-12-25"
    confidence: secondary
    note: Community data. Releases before 7.4 are judged by its day.
