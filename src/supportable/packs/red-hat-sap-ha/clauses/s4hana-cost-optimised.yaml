document: s4hana-cost-optimised

applies: {all: [{cluster.service: pacemaker, workload.topology: scale-up-system-replication}, {some: {nodes: {nodes.os.release: [rhel-8, rhel-9]}}}]}

clauses:
  - id: s4hana-cost-optimised.one-cluster
    kind: statement
    says: A two-node cluster may host both a scale-up SAP HANA system and the central services (ASCS, ERS) with ENSA2.
    section: 1.3 Concepts
    words: how to set up a Cost-Optimized, two-node cluster solution
    stance: allowed
    asked:
      - HANA and ASCS in the same RHEL cluster?
      - Can database and enqueue replication share two servers?
      - We want to save hardware by merging the S/4HANA DB and SCS clusters
      - Does Red Hat support HSR plus Standalone Enqueue Server 2 on one Pacemaker pair?
