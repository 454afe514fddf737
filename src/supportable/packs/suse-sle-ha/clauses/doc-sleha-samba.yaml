document: doc-sleha-samba

applies: {all: [{cluster.service: pacemaker}, {some: {nodes: {nodes.os.release: [sles-12, sles-15]}}}]}

clauses:
  - id: doc-sleha-samba.homogeneous
    kind: statement
    says: Samba with CTDB is supported on homogeneous clusters only; for example, all nodes have the same architecture.
    section: Conceptual overview
    words: CTDB is only supported for homogeneous clusters
    stance: required
    asked:
      - Can CTDB nodes on SLES differ?
      - Clustered Samba on mixed SUSE servers
      - Must all CTDB members have the same processor architecture?
