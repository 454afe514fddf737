# Product details that the answer and the tools need.

numbered_releases:
  - field: workload.service_pack
    when: {workload.release: sap-hana-2.0}
    name: SAP HANA 2.0 SPS 0{release}
    source: the table hana-2-maintenance.stacks of this pack, which has no release dates
    releases: [{release: 4}, {release: 5}, {release: 6}, {release: 7}, {release: 8}]
