document: sql-linux-failover-cluster-instances

applies: {workload.product: sql-server}

clauses:
  - id: sql-linux-failover-cluster-instances.default-instance
    kind: statement
    says: On Linux, a server has only the default instance of SQL Server, whether it is clustered or not.
    section: Number of instances and nodes
    words: there's no concept of a named instance on Linux
    applies: {some: {nodes: {any: [{nodes.os.release: {at_least: rhel-7}}, {nodes.os.release: {at_least: sles-12}}, {nodes.os.release: {at_least: ubuntu-16.04}}]}}}
    stance: required
    asked:
      - Multiple SQL instances on one Linux host?
      - Is only the default instance available for SQL Server on Linux?
      - We want to consolidate several Windows instances onto one RHEL machine, can we?
      - Can a Linux node run a standalone instance beside a clustered one?
