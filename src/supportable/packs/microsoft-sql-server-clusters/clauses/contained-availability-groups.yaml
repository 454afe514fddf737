document: contained-availability-groups

applies: {workload.product: sql-server, workload.topology: availability-group, workload.contained_availability_group: true}

clauses:
  - id: contained-availability-groups.releases
    kind: requirement
    says: A contained availability group needs SQL Server 2022, or 2025 as part of a distributed availability group.
    section: Applies to; SQL Server 2025 changes
    words: "[applies to SQL Server 2022; distributed groups from 2025 on]"
    level_words: introduces distributed availability group support for contained availability groups
    requires: {any: [{workload.release: {above: sql-server-2022}}, {workload.release: sql-server-2022, workload.distributed_availability_group: {is_not: true}}]}
    caps: not-supported
    why: Earlier releases do not have the feature.
    failed: Contained availability groups were introduced in SQL Server 2022, and distributed contained groups in 2025; this is {workload.release}.
    fix: Use a regular availability group, or upgrade SQL Server.
    asked:
      - Minimum version for a contained AG?
      - Does SQL Server 2019 have contained availability groups?
      - We want a distributed AG on top of our contained AG on 2022, is that possible?
      - Which release introduced CREATE AVAILABILITY GROUP WITH CONTAINED?
    examples:
      holds:
        - {workload: {product: sql-server, topology: availability-group, contained_availability_group: true, release: sql-server-2022, distributed_availability_group: false}}
        - {workload: {product: sql-server, topology: availability-group, contained_availability_group: true, release: sql-server-2025, distributed_availability_group: true}}
      fails:
        - {workload: {product: sql-server, topology: availability-group, contained_availability_group: true, release: sql-server-2019, distributed_availability_group: false}}
        - {workload: {product: sql-server, topology: availability-group, contained_availability_group: true, release: sql-server-2022, distributed_availability_group: true}}
      unknown:
        - {workload: {product: sql-server, topology: availability-group, contained_availability_group: true}}
      not-applicable:
        - {workload: {product: other, topology: availability-group, contained_availability_group: true}}
        - {workload: {product: sql-server, topology: failover-cluster-instance, contained_availability_group: true}}
        - {workload: {product: sql-server, topology: availability-group, contained_availability_group: false}}

  - id: contained-availability-groups.features
    kind: statement
    says: A contained availability group has its own master and msdb, with logins and Agent jobs; it does not support replication, SSIS packages or maintenance plans, and cannot be the target of log shipping.
    section: Interactions with other features; Not supported
    words: "[features that are not supported with a contained group]"
    asked:
      - Limitations of a contained AG?
      - Does a contained availability group sync logins and SQL Agent jobs between replicas?
      - We use transactional replication and maintenance plans, can we move to a contained AG?
      - Can I log ship into a contained Always On group or keep Integration Services packages there?
