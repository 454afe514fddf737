document: s4hana-12-guide

applies: {all: [{cluster.service: pacemaker, workload.product: sap-s4hana}, {every: {nodes: {nodes.os.release: sles-12, nodes.os.service_pack: 5}}}]}

clauses:
  - id: s4hana-12-guide.central-services
    kind: statement
    says: On SLES for SAP 12 SP5, a two-node cluster may host the central services of S/4HANA (ENSA2).
    section: Scope of this document
    words: implements the cluster architecture for enqueue replication version 2
    applies: {count: {nodes: {at_most: 2}}}
    stance: allowed
    asked:
      - ENSA2 on SLES 12 SP5?
      - Can I cluster S/4HANA ASCS and ERS on SUSE 12?
      - We are converting to S/4 but keeping our two SLES 12 servers
      - Is Enqueue Replicator 2 supported with Pacemaker on SLES4SAP 12?
