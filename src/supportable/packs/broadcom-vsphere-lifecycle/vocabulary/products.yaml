# Product details that the answer and the tools need.

numbered_releases:
  - field: nodes.hypervisor_version
    when: {nodes.hypervisor: vmware}
    name: vSphere {release}
    hosts: true
    source: endoflife.date, products/vmware-esxi, `releaseDate`, commit a70eca337600; a secondary source
    releases:
      - {release: "5.0", out: "2011-07-12"}
      - {release: "5.1", out: "2012-08-27"}
      - {release: "5.5", out: "2013-09-19"}
      - {release: "6.0", out: "2015-03-12"}
      - {release: "6.5", out: "2016-11-15"}
      - {release: "6.7", out: "2018-04-17"}
      - {release: "7.0", out: "2020-04-02"}
      - {release: "8.0", out: "2022-10-11"}
      - {release: "9.0", out: "2025-06-17"}
      - {release: "9.1", out: "2026-05-12"}
