# Product details that the answer and the tools need.

dates_from: {product: "xcp-ng", as_of: "2027-01-02T00:05:48+00:00", revision: "commit d57e334d36b2 of 2027-01-02"}

numbered_releases:
  - field: nodes.hypervisor_version
    when: {nodes.hypervisor: xcp-ng}
    name: XCP-ng {release}
    hosts: true
    source: endoflife.date, products/xcp-ng, `releaseDate`, commit a70eca337600; a secondary source
    document: endoflife-xcp-ng
    releases:
      - {release: "7.4", with: {nodes.hypervisor_version: {below: "7.5"}}, out: "2018-03-31", ends: {support: "2018-10-31"}}
      - {release: "7.5", with: {nodes.hypervisor_version: {below: "7.6"}}, out: "2018-08-10", ends: {support: "2019-07-25"}}
      - {release: "7.6", with: {nodes.hypervisor_version: {below: "7.7"}}, out: "2018-10-31", ends: {support: "2020-03-30"}}
      - {release: "8.0", with: {nodes.hypervisor_version: {below: "8.1"}}, out: "2019-07-25", ends: {support: "2020-11-13"}}
      - {release: "8.1", with: {nodes.hypervisor_version: {below: "8.2"}}, out: "2020-03-31", ends: {support: "2021-03-31"}}
      - {release: "8.2", with: {nodes.hypervisor_version: {below: "8.3"}}, out: "2020-11-18", ends: {support: "2025-09-16"}}
      - {release: "8.3", with: {nodes.hypervisor_version: {below: "8.4"}}, out: "2024-10-07", ends: {support: "2028-11-30"}}
