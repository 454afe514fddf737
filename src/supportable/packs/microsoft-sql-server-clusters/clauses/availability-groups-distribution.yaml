document: availability-groups-distribution

applies: {workload.product: sql-server, workload.release: {at_least: sql-server-2017}, workload.topology: availability-group, cluster.service: mscs}

clauses:
  - id: availability-groups-distribution.database
    kind: statement
    says: Starting with SQL Server 2017 CU6, a new distribution database may be in an availability group that has a listener and readable secondaries and is separate from the publisher.
    section: Supported scenarios; Limitations or exclusions
    words: Local distributor is not supported
    stance: allowed
    asked:
      - Distribution database in an AG?
      - Can the SQL Server replication distributor be made highly available with Always On?
      - We want publisher and distributor on the same AG replicas, is that possible?
      - Can an existing distribution DB be added to an availability group, or only a new one?
