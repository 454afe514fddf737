document: sql-linux-groups-overview

applies: {workload.product: sql-server, workload.topology: availability-group, cluster.service: pacemaker}

clauses:
  - id: sql-linux-groups-overview.quorum-of-replicas
    kind: requirement
    says: For quorum and automatic failover an availability group has three synchronous replicas, or two and one configuration-only replica.
    section: Configuration-only replica and quorum
    words: For an AG to maintain quorum and enable automatic failovers
    # Groups of two have a clause of their own.
    applies: {workload.replicas: {at_least: 3}}
    requires: {any: [{workload.synchronous_replicas: {at_least: 3}}, {workload.synchronous_replicas: 2, workload.configuration_only_replica: true}]}
    caps: requirement-not-met
    why: The page says "must" and gives no support level.
    failed: The availability group cannot keep quorum and fail over automatically; that requires three synchronous replicas, or two and a configuration-only replica.
    fix: Set three replicas to synchronous commit, or two, and add a configuration-only replica.
    asked:
      - Automatic failover requirements for a Linux AG?
      - Are two synchronous replicas enough for auto failover under Pacemaker?
      - Our SQL Server secondary is not promoted when the Linux primary dies, do we lack quorum?
      - Does an async third replica provide the majority for an availability group?
    examples:
      holds:
        - {workload: {product: sql-server, topology: availability-group, replicas: 3, synchronous_replicas: 3}, cluster: {service: pacemaker}}
        - {workload: {product: sql-server, topology: availability-group, replicas: 4, synchronous_replicas: 4}, cluster: {service: pacemaker}}
        - {workload: {product: sql-server, topology: availability-group, replicas: 3, synchronous_replicas: 2, configuration_only_replica: true}, cluster: {service: pacemaker}}
      fails:
        - {workload: {product: sql-server, topology: availability-group, replicas: 3, synchronous_replicas: 2, configuration_only_replica: false}, cluster: {service: pacemaker}}
        - {workload: {product: sql-server, topology: availability-group, replicas: 3, synchronous_replicas: 1, configuration_only_replica: true}, cluster: {service: pacemaker}}
      unknown:
        - {workload: {product: sql-server, topology: availability-group, replicas: 3, synchronous_replicas: 2}, cluster: {service: pacemaker}}
      not-applicable:
        - {workload: {product: sql-server, topology: availability-group, replicas: 2, synchronous_replicas: 2}, cluster: {service: pacemaker}}
        - {workload: {product: other, topology: availability-group}, cluster: {service: pacemaker}}
        - {workload: {product: sql-server, topology: failover-cluster-instance}, cluster: {service: pacemaker}}
        - {workload: {product: sql-server, topology: availability-group}, cluster: {service: mscs}}

  - id: sql-linux-groups-overview.differences
    kind: statement
    says: Under Pacemaker, an availability group supports automatic failover and a listener, and does not need Active Directory; it does not support distributed transactions (MSDTC).
    section: opening
    words: DTC isn't yet supported on Availability Groups on Linux
    asked:
      - How does Always On differ on Linux?
      - Does a Pacemaker AG need Active Directory?
      - Our application uses DTC, will it work with an availability group on Linux?
      - Do I get a listener and auto failover for SQL Server on RHEL?

  - id: sql-linux-availability-groups.first-update
    kind: requirement
    says: An availability group with a configuration-only replica needs SQL Server 2017 CU1 or later.
    section: Number of replicas and cluster nodes
    words: Configuration-only replicas were introduced in SQL Server 2017
    applies: {workload.release: sql-server-2017, workload.configuration_only_replica: true}
    requires: {workload.cumulative_update: {at_least: 1}}
    caps: not-supported
    why: The page says that CU 1 introduced the feature.
    failed: SQL Server 2017 has no configuration-only replicas before CU1.
    fix: Install the latest cumulative update on all replicas.
    asked:
      - Minimum CU for a config-only replica?
      - Does SQL Server 2017 RTM support configuration-only replicas?
      - CONFIGURATION_ONLY gives a syntax error on our unpatched SQL 2017, why?
      - Which build added the witness replica for Linux AGs?
    examples:
      holds:
        - {workload: {product: sql-server, topology: availability-group, release: sql-server-2017, configuration_only_replica: true, cumulative_update: 1}, cluster: {service: pacemaker}}
        - {workload: {product: sql-server, topology: availability-group, release: sql-server-2017, configuration_only_replica: true, cumulative_update: 31}, cluster: {service: pacemaker}}
      fails:
        - {workload: {product: sql-server, topology: availability-group, release: sql-server-2017, configuration_only_replica: true, cumulative_update: 0}, cluster: {service: pacemaker}}
      unknown:
        - {workload: {product: sql-server, topology: availability-group, release: sql-server-2017, configuration_only_replica: true}, cluster: {service: pacemaker}}
      not-applicable:
        - {workload: {product: sql-server, topology: availability-group, release: sql-server-2017, configuration_only_replica: false}, cluster: {service: pacemaker}}
        - {workload: {product: sql-server, topology: availability-group, release: sql-server-2019, configuration_only_replica: true}, cluster: {service: pacemaker}}
        - {workload: {product: other, topology: availability-group}, cluster: {service: pacemaker}}
        - {workload: {product: sql-server, topology: failover-cluster-instance}, cluster: {service: pacemaker}}
        - {workload: {product: sql-server, topology: availability-group}, cluster: {service: mscs}}
