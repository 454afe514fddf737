document: sql-server-replication

applies: {workload.product: sql-server, workload.release: {at_least: sql-server-2008}}

clauses:
  - id: sql-server-replication.releases
    kind: statement
    says: In transactional replication, the publisher and the subscriber are at most two releases apart, and the distributor is no older than the publisher.
    section: table
    words: "[publisher, distributor and subscriber by release]"
    stance: required
    asked:
      - SQL Server transactional replication version compatibility?
      - Can a SQL Server 2012 publisher replicate to a 2022 subscriber?
      - We are upgrading the publisher, must the distributor be upgraded first?
      - How far apart may SQL versions be in a mixed replication topology?
