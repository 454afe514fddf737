document: sfcfs-5.0-fencing

applies: {cluster.service: veritas-cluster-server, cluster.version: {at_least: "5.0", below: "5.1"}}

clauses:
  - id: sfcfs-5.0-fencing.optional
    kind: statement
    says: The Veritas cluster file system 5.0 is supported without I/O fencing, at the risk of data corruption; fencing is recommended.
    section: I/O fencing
    words: is supported without I/O fencing enabled
    stance: allowed
    asked:
      - Is Veritas CFS supported without I/O fencing?
      - Can I run vxfen in disabled mode?
