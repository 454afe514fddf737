# The releases of Exchange that Microsoft's life-cycle data does not include. Subscription Edition has no end (`eol: false`).
matrix: endoflife-msexchange.releases
document: endoflife-msexchange
section: releases
words: "[each release with the day on which its support ends]"
unlisted: fails
unlisted_why: The table is used only for these releases.
columns: [workload.release]
rows:
  - {id: exchange-5.5, workload.release: "5.5", until: "2006-01-10"}
  - {id: exchange-2000, workload.release: "2000", until: "2011-01-11"}
  - {id: exchange-subscription-edition, workload.release: "subscription-edition"}
