# The rows overlap; among the matching rows, the one that ends first gives the date.
matrix: pve-faq.releases
document: pve-faq
section: How long will my Proxmox VE version be supported?
words: "[the column Proxmox EOL]"
unlisted: unknown
unlisted_why: The source lists no later release.
columns: [nodes.hypervisor_version]
rows:
  - {id: "1", nodes.hypervisor_version: {below: "2"}, until: "2013-01-31"}
  - {id: "2", nodes.hypervisor_version: {below: "3"}, until: "2014-05-31"}
  - {id: "3", nodes.hypervisor_version: {below: "4"}, until: "2017-02-28"}
  - {id: "4", nodes.hypervisor_version: {below: "5"}, until: "2018-06-30"}
  - {id: "5", nodes.hypervisor_version: {below: "6"}, until: "2020-07-31"}
  - {id: "6", nodes.hypervisor_version: {below: "7"}, until: "2022-09-30"}
  - {id: "7", nodes.hypervisor_version: {below: "8"}, until: "2024-07-31"}
  - {id: "8", nodes.hypervisor_version: {below: "9"}, until: "2026-08-31"}
  - {id: "9", nodes.hypervisor_version: {below: "10"}}
