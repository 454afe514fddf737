document: sql-server-renaming

applies: {workload.product: sql-server, workload.release: {at_least: sql-server-2016}}

clauses:
  - id: sql-server-renaming.names
    kind: statement
    says: The server of a stand-alone instance, or the network name of a clustered instance, can be renamed unless it takes part in replication; the instance name cannot be changed.
    section: opening
    words: does not support renaming computers that are involved in replication
    asked:
      - Rename a SQL Server host?
      - Can I change a SQL Server instance name without reinstalling?
      - We need a new virtual network name for our FCI, is that possible?
      - Can I change the hostname with sp_dropserver and sp_addserver when replication is configured?
