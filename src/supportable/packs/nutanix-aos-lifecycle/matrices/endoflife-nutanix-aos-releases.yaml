# The rows overlap; among the matching rows, the one that ends first gives the date.
matrix: endoflife-nutanix-aos.releases
document: endoflife-nutanix-aos
section: releases, eol
words: "[the day its support ends, as the data says]"
unlisted: unknown
unlisted_why: The source lists no later release.
columns: [nodes.nutanix_aos_version]
rows:
  - {id: "5.5", nodes.nutanix_aos_version: {below: "5.10"}, until: "2020-09-30"}
  - {id: "5.10", nodes.nutanix_aos_version: {below: "5.15"}, until: "2021-04-30"}
  - {id: "5.15", nodes.nutanix_aos_version: {below: "5.20"}, until: "2022-05-31"}
  - {id: "5.20", nodes.nutanix_aos_version: {below: "6.5"}, until: "2023-07-31"}
  - {id: "6.5", nodes.nutanix_aos_version: {below: "6.8"}, until: "2025-06-30"}
  - {id: "6.8", nodes.nutanix_aos_version: {below: "6.9"}, until: "2025-08-31"}
  - {id: "6.10", nodes.nutanix_aos_version: {below: "7"}, until: "2026-10-31"}
  - {id: "7.0", nodes.nutanix_aos_version: {below: "7.1"}, until: "2026-12-31"}
  - {id: "7.3", nodes.nutanix_aos_version: {below: "7.4"}, until: "2027-06-30"}
  - {id: "7.5", nodes.nutanix_aos_version: {below: "7.6"}, until: "2027-12-31"}
  - {id: "7.6", nodes.nutanix_aos_version: {below: "7.7"}, until: "2028-07-31"}
