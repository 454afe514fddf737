matrix: endoflife-xcp-ng.releases
document: endoflife-xcp-ng
section: releases
words: "[the last day of support in the table of releases]"
unlisted: unknown
unlisted_why: The source lists no later release.
columns: [nodes.hypervisor_version]
rows:
  - {id: "7.4", nodes.hypervisor_version: {below: "7.5"}, until: "2018-10-31"}
  - {id: "7.5", nodes.hypervisor_version: {below: "7.6"}, until: "2019-07-25"}
  - {id: "7.6", nodes.hypervisor_version: {below: "7.7"}, until: "2020-03-30"}
  - {id: "8.0", nodes.hypervisor_version: {below: "8.1"}, until: "2020-11-13"}
  - {id: "8.1", nodes.hypervisor_version: {below: "8.2"}, until: "2021-03-31"}
  - {id: "8.2", nodes.hypervisor_version: {below: "8.3"}, until: "2025-09-16"}
  - {id: "8.3", nodes.hypervisor_version: {below: "8.4"}, until: "2028-11-30"}
