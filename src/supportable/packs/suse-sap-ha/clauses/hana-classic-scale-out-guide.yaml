document: hana-classic-scale-out-guide

applies: {all: [{cluster.service: pacemaker, workload.product: sap-hana, workload.topology: scale-out-system-replication}, {some: {nodes: {nodes.os.release: sles-15}}}]}

clauses:
  - id: hana-classic-scale-out-guide.one-generation-of-hooks
    kind: statement
    says: Old and new SAPHanaSR-ScaleOut hook scripts or cluster attributes are not mixed in one cluster.
    section: Important prerequisites
    words: Not allowed is mixing old and new cluster attributes or hook scripts
    stance: not-allowed
    asked:
      - SAPHanaSR.py on one site and SAPHanaSrMultiTarget.py on the other?
      - Can the multi-target upgrade of a scale-out cluster stay half done?
