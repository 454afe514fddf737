# The rows overlap; among the matching rows, the one that ends first gives the date.
matrix: endoflife-nutanix-aos.maintenance
document: endoflife-nutanix-aos
section: releases, eoas
words: "[the day its maintenance ends, as the data says]"
unlisted: unknown
unlisted_why: The source lists no later release; releases before 6.8 are omitted.
columns: [nodes.nutanix_aos_version]
rows:
  - {id: "6.8", nodes.nutanix_aos_version: {below: "6.9"}, until: "2025-05-31"}
  - {id: "6.10", nodes.nutanix_aos_version: {below: "6.11"}, until: "2026-01-31"}
  - {id: "7.0", nodes.nutanix_aos_version: {below: "7.1"}, until: "2026-03-31"}
  - {id: "7.3", nodes.nutanix_aos_version: {below: "7.4"}, until: "2026-09-30"}
  - {id: "7.5", nodes.nutanix_aos_version: {below: "7.6"}, until: "2027-03-31"}
  - {id: "7.6", nodes.nutanix_aos_version: {below: "7.7"}, until: "2027-10-31"}
