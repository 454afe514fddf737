# Product details that the answer and the tools need.

numbered_releases:
  - field: nodes.hypervisor_version
    when: {nodes.hypervisor: xcp-ng}
    name: XCP-ng {release}
    hosts: true
    source: endoflife.date, products/xcp-ng, `releaseDate`, commit a70eca337600; a secondary source
    releases:
      - {release: "7.4", out: "2018-03-31"}
      - {release: "7.5", out: "2018-08-10"}
      - {release: "7.6", out: "2018-10-31"}
      - {release: "8.0", out: "2019-07-25"}
      - {release: "8.1", out: "2020-03-31"}
      - {release: "8.2", out: "2020-11-13"}
      - {release: "8.3", out: "2024-10-07"}
