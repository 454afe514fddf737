document: doc-sleha-dlm

applies: {all: [{cluster.service: pacemaker}, {some: {nodes: {nodes.os.release: sles-15}}}]}

clauses:
  - id: doc-sleha-dlm.fencing
    kind: statement
    says: >-
      Clusters without fencing are not supported; without fencing, DLM does not start, and neither do Cluster LVM, GFS2 and OCFS2, which
      depend on it.
    section: Configuring DLM cluster resources
    words: Clusters without STONITH are not supported
    applies: {cluster.resilient_storage: true}
    stance: required
    evaluated_by: [trento-check-205AF7.fencing-enabled, doc-sleha-requirements.fencing-mechanism]
    asked:
      - OCFS2 without STONITH on SLES?
      - DLM does not start since we set stonith-enabled=false
      - Does a SUSE cluster file system need fencing?
