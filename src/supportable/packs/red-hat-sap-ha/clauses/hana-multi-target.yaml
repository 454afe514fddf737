document: hana-multi-target

applies: {all: [{cluster.service: pacemaker, workload.product: sap-hana}, {some: {nodes: {nodes.os.release: [rhel-8, rhel-9]}}}]}

clauses:
  - id: hana-multi-target.scale-out
    kind: statement
    says: The High Availability Add-On can manage SAP HANA scale-out, including multi-target replication starting with RHEL 8.4.
    section: What's covered in this post; Background
    words: Support for scale out with RHEL 8.4 batch-update 2 is available
    applies: {workload.topology: scale-out-system-replication}
    stance: allowed
    asked:
      - HANA scale-out with Pacemaker on RHEL?
      - Does Red Hat support multitarget HSR for scale-out?
      - Our multi-host BW database needs an extra DR replica, which RHEL version?
      - Can the HA Add-On automate takeover of a distributed HANA system?
