# Product details that the answer and the tools need.

dates_from: {product: "esxi", as_of: "2027-01-02T00:05:48+00:00", revision: "commit d57e334d36b2 of 2027-01-02"}

numbered_releases:
  - field: nodes.hypervisor_version
    when: {nodes.hypervisor: vmware}
    name: vSphere {release}
    hosts: true
    source: endoflife.date, products/vmware-esxi, `releaseDate`, commit a70eca337600; a secondary source
    document: endoflife-vmware-esxi
    releases:
      - {release: "5.0", out: "2011-07-12"}
      - {release: "5.1", out: "2012-08-27", ends: {general-support: "2016-08-24", technical-guidance: "2018-08-24"}}
      - {release: "5.5", out: "2013-09-19", ends: {general-support: "2018-09-19", technical-guidance: "2020-09-19"}}
      - {release: "6.0", out: "2015-03-12", ends: {general-support: "2020-03-12", technical-guidance: "2022-03-12"}}
      - {release: "6.5", out: "2016-11-15"}
      - {release: "6.7", out: "2018-04-17", ends: {general-support: "2022-10-15", technical-guidance: "2023-11-15"}}
      - {release: "7.0", out: "2020-04-02", ends: {general-support: "2025-10-02", technical-guidance: "2027-04-02"}}
      - {release: "8.0", out: "2022-10-11", ends: {general-support: "2027-10-11", technical-guidance: "2029-10-11"}}
      - {release: "9.0", out: "2025-06-17", ends: {general-support: "2027-09-17", technical-guidance: "2028-09-17"}}
      - {release: "9.1", out: "2026-05-12", ends: {general-support: "2028-08-12", technical-guidance: "2029-08-12"}}
