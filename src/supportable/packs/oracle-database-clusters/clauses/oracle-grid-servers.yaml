document: oracle-grid-servers

applies: {workload.product: oracle-database, workload.topology: real-application-clusters}

clauses:
  - id: oracle-grid-servers.different-hardware
    kind: statement
    says: The RAC nodes may have different hardware, with processors of different speeds or sizes, but have the same architecture.
    section: "2.2"
    words: support servers with different hardware in the same cluster
    asked:
      - RAC heterogeneous nodes
      - Must Oracle RAC servers be identical?
      - We want to add a newer box with more cores and faster CPUs to the cluster, is that okay?
      - Can I mix x86 and SPARC or ARM in one Grid Infrastructure cluster?
