document: availability-groups-overview

applies: {workload.product: sql-server, workload.topology: availability-group}

clauses:
  - id: availability-groups-overview.synchronous-replicas
    kind: requirement
    says: Up to five replicas, including the primary, use synchronous commit; before SQL Server 2019, up to three.
    section: Availability replicas
    words: increases the maximum number of synchronous replicas to 5, up from 3
    applies: {cluster.service: {is_not: pacemaker}}
    requires: {any: [{workload.synchronous_replicas: {at_most: 3}}, {workload.release: {at_least: sql-server-2019}, workload.synchronous_replicas: {at_most: 5}}]}
    caps: not-supported
    why: The pages on editions allow five synchronous secondaries; this page is more specific, and says three times that the primary is one of the five.
    failed: "{workload.synchronous_replicas} replicas commit synchronously, including the primary; five are supported, and three before SQL Server 2019."
    fix: Set the other replicas to asynchronous commit.
    asked:
      - Maximum sync replicas in an AG?
      - Can SQL Server 2017 have four synchronous-commit replicas?
      - We want to switch another async secondary to SYNCHRONOUS_COMMIT, what is the limit?
      - How many Always On copies can be kept in sync, counting the primary?
    examples:
      holds:
        - {workload: {product: sql-server, topology: availability-group, release: sql-server-2017, synchronous_replicas: 3}, cluster: {service: mscs}}
        - {workload: {product: sql-server, topology: availability-group, release: sql-server-2017, synchronous_replicas: 2}, cluster: {service: mscs}}
        - {workload: {product: sql-server, topology: availability-group, release: sql-server-2019, synchronous_replicas: 5}, cluster: {service: mscs}}
        - {workload: {product: sql-server, topology: availability-group, release: sql-server-2022, synchronous_replicas: 4}, cluster: {service: mscs}}
      fails:
        - {workload: {product: sql-server, topology: availability-group, release: sql-server-2017, synchronous_replicas: 4}, cluster: {service: mscs}}
        - {workload: {product: sql-server, topology: availability-group, release: sql-server-2019, synchronous_replicas: 6}, cluster: {service: mscs}}
      unknown:
        - {workload: {product: sql-server, topology: availability-group, release: sql-server-2019}, cluster: {service: mscs}}
      not-applicable:
        - {workload: {product: other, topology: availability-group}, cluster: {service: mscs}}
        - {workload: {product: sql-server, topology: failover-cluster-instance}, cluster: {service: mscs}}
        - {workload: {product: sql-server, topology: availability-group}, cluster: {service: pacemaker}}

  - id: availability-groups-overview.failover
    kind: statement
    says: Automatic failover needs synchronous commit on both replicas; an asynchronous replica supports forced manual failover only.
    section: Types of failover
    words: Under asynchronous-commit mode, the only form of failover is forced manual failover
    stance: required
    asked:
      - Automatic failover with async commit?
      - Can an asynchronous AG replica fail over automatically?
      - Our DR secondary only offers FORCE_FAILOVER_ALLOW_DATA_LOSS, why?
      - Which availability mode does SQL Server Always On need for auto failover?

  - id: availability-groups-overview.one-writable-copy
    kind: statement
    says: Only the primary replica can be written to; secondary replicas are read-only.
    section: Terms and definitions
    words: the availability group maintains a single read-write copy
    asked:
      - Active-active writes with Always On?
      - Can I write to a SQL Server AG secondary?
      - INSERT on the secondary fails because the database is read-only, can I change that?
      - Do availability groups offer multi-master or write load balancing?
