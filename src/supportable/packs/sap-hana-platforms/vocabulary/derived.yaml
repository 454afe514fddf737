# Facts that are derived from other facts.

derived:
  - when: {workload.topology: [scale-up-system-replication, scale-out-system-replication]}
    then: {workload.product: sap-hana}
    why: only SAP HANA has this system replication
    rank: 40

  - when: {workload.release: {family: sap-hana}}
    then: {workload.product: sap-hana}
    why: the release belongs to this product
    formerly: the release is one of it
    usual: true
    rank: 100
