document: availability-groups-transactions

applies: {workload.product: sql-server, workload.topology: availability-group, cluster.service: mscs}

clauses:
  - id: availability-groups-transactions.from-2016
    kind: statement
    says: Availability groups support distributed transactions (MSDTC) starting with SQL Server 2016, and cross-database transactions in one instance starting with 2016 SP2.
    section: Support for distributed transactions
    words: "[not supported before SQL Server 2016; full support from its SP2 on]"
    stance: allowed
    asked:
      - DTC support with Always On?
      - Are cross-database transactions supported in a SQL Server 2014 AG?
      - Our application uses distributed transactions over linked servers, can its databases join an availability group?
      - Which version do I need for DTC_SUPPORT and two-phase commit in AOAG?

  - id: availability-groups-transactions.from-creation
    kind: statement
    says: Up to SQL Server 2016 SP1, an availability group supports distributed transactions only if it was created with DTC_SUPPORT = PER_DB; an existing group cannot be altered.
    section: "SQL Server 2016 SP1 and before: Support for distributed transactions"
    words: You cannot currently alter an existing availability group
    stance: limited
    applies: {workload.release: sql-server-2016, workload.service_pack: {at_most: 1}}
    asked:
      - ALTER AVAILABILITY GROUP to set DTC_SUPPORT?
      - Must I recreate the AG to get MSDTC?
      - We forgot per-database DTC when we built the group, what now?
