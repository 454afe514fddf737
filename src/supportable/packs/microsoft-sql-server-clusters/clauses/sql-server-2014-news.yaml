document: sql-server-2014-news

applies: {workload.product: sql-server, workload.release: sql-server-2012, workload.topology: availability-group}

clauses:
  - id: sql-server-2014-news.five-replicas-before
    kind: requirement
    says: An availability group of SQL Server 2012 has one primary and up to four secondary replicas.
    section: AlwaysOn Enhancements
    words: maximum number of secondary replicas is increased from 4 to 8
    requires: {workload.replicas: {at_most: 5}}
    caps: not-supported
    why: This is a product limit.
    failed: The availability group has {workload.replicas} replicas, and SQL Server 2012 supports five.
    fix: Remove replicas, or upgrade SQL Server.
    asked:
      - Maximum AG replicas in SQL Server 2012?
      - Can SQL Server 2012 have eight secondaries?
      - We cannot add a sixth node to our 2012 Always On group, why?
      - How many secondary copies did AlwaysOn allow before 2014?
    examples:
      holds:
        - {workload: {product: sql-server, release: sql-server-2012, topology: availability-group, replicas: 5}}
        - {workload: {product: sql-server, release: sql-server-2012, topology: availability-group, replicas: 2}}
      fails:
        - {workload: {product: sql-server, release: sql-server-2012, topology: availability-group, replicas: 6}}
      unknown:
        - {workload: {product: sql-server, release: sql-server-2012, topology: availability-group}}
      not-applicable:
        - {workload: {product: other}}
        - {workload: {product: sql-server, release: sql-server-2014, topology: availability-group}}
        - {workload: {product: sql-server, release: sql-server-2012, topology: failover-cluster-instance}}
