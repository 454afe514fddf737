# Product details that the answer and the tools need.

numbered_releases:
  - field: nodes.hypervisor_version
    when: {nodes.hypervisor: proxmox-ve}
    name: Proxmox VE {release}
    hosts: true
    source: endoflife.date, products/proxmox-ve, `releaseDate`, commit a70eca337600; a secondary source
    releases:
      - {release: "2", out: "2012-03-30"}
      - {release: "3", out: "2013-05-24"}
      - {release: "4", out: "2015-10-06"}
      - {release: "5", out: "2017-07-04"}
      - {release: "6", out: "2019-07-16"}
      - {release: "7", out: "2021-07-06"}
      - {release: "8", out: "2023-06-22"}
      - {release: "9", out: "2025-08-05"}
