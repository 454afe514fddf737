document: availability-groups-dtc

applies: {workload.product: sql-server, workload.release: {at_least: sql-server-2017}, workload.topology: availability-group, cluster.service: mscs}

clauses:
  - id: availability-groups-dtc.altering
    kind: statement
    says: Starting with SQL Server 2017, an existing availability group can be altered for distributed transactions, with DTC_SUPPORT = PER_DB.
    section: Alter an availability group for distributed transactions
    words: You can alter an availability group for distributed transactions
    stance: allowed
    asked:
      - Add MSDTC to a running AG?
      - Can DTC_SUPPORT be changed after the group was created?
      - Our application now needs distributed transactions, must Always On be rebuilt?
