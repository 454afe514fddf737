# The rows overlap; the clause that reads them excludes the long-term releases.
matrix: endoflife-nutanix-aos.short-term
document: endoflife-nutanix-aos
section: releases, eol
words: "[the day its support ends, as the data says]"
unlisted: unknown
unlisted_why: The source lists no later short-term release.
columns: [nodes.nutanix_aos_version]
rows:
  - {id: "5.6", nodes.nutanix_aos_version: {below: "5.7"}, until: "2018-10-31"}
  - {id: "5.8", nodes.nutanix_aos_version: {below: "5.9"}, until: "2019-01-31"}
  - {id: "5.9", nodes.nutanix_aos_version: {below: "5.11"}, until: "2019-04-30"}
  - {id: "5.11", nodes.nutanix_aos_version: {below: "5.12"}, until: "2020-04-30"}
  - {id: "5.16", nodes.nutanix_aos_version: {below: "5.17"}, until: "2020-08-31"}
  - {id: "5.17", nodes.nutanix_aos_version: {below: "5.18"}, until: "2020-11-30"}
  - {id: "5.18", nodes.nutanix_aos_version: {below: "5.19"}, until: "2021-03-31"}
  - {id: "5.19", nodes.nutanix_aos_version: {below: "6"}, until: "2021-08-31"}
  - {id: "6.0", nodes.nutanix_aos_version: {below: "6.1"}, until: "2022-05-31"}
  - {id: "6.1", nodes.nutanix_aos_version: {below: "6.2"}, until: "2022-10-31"}
  - {id: "6.6", nodes.nutanix_aos_version: {below: "6.7"}, until: "2023-11-30"}
  - {id: "6.7", until: "2024-08-31"}
