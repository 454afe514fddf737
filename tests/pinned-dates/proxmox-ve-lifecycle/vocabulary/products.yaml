# Product details that the answer and the tools need.

dates_from: {product: "proxmox-ve", as_of: "2027-01-02T00:05:48+00:00", revision: "commit d57e334d36b2 of 2027-01-02"}

numbered_releases:
  - field: nodes.hypervisor_version
    when: {nodes.hypervisor: proxmox-ve}
    name: Proxmox VE {release}
    hosts: true
    source: endoflife.date, products/proxmox-ve, `releaseDate`, commit a70eca337600; a secondary source
    document: pve-faq
    releases:
      - {release: "1", with: {nodes.hypervisor_version: {below: "2"}}, ends: {support: "2013-01-31"}}
      - {release: "2", with: {nodes.hypervisor_version: {below: "3"}}, out: "2012-03-30", ends: {support: "2014-05-31"}}
      - {release: "3", with: {nodes.hypervisor_version: {below: "4"}}, out: "2013-05-24", ends: {support: "2017-02-28"}}
      - {release: "4", with: {nodes.hypervisor_version: {below: "5"}}, out: "2015-10-06", ends: {support: "2018-06-30"}}
      - {release: "5", with: {nodes.hypervisor_version: {below: "6"}}, out: "2017-07-04", ends: {support: "2020-07-31"}}
      - {release: "6", with: {nodes.hypervisor_version: {below: "7"}}, out: "2019-07-16", ends: {support: "2022-09-30"}}
      - {release: "7", with: {nodes.hypervisor_version: {below: "8"}}, out: "2021-07-06", ends: {support: "2024-07-31"}}
      - {release: "8", with: {nodes.hypervisor_version: {below: "9"}}, out: "2023-06-22", ends: {support: "2026-08-31"}}
      - {release: "9", with: {nodes.hypervisor_version: {below: "10"}}, out: "2025-08-05", ends: {support: none}}
