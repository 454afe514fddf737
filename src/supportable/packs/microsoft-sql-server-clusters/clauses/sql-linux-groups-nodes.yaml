document: sql-linux-groups-overview

applies: {workload.product: sql-server, workload.topology: availability-group, cluster.service: pacemaker}

clauses:
  - id: sql-linux-groups-overview.third-server
    kind: requirement
    says: An availability group under Pacemaker needs a third server, at least for a configuration-only replica.
    section: Configuration-only replica and quorum
    words: Having just a two-node configuration doesn't work for an AG
    # SQL Server 2017 began with groups of two.
    applies: {any: [{workload.release: {at_least: sql-server-2019}}, {workload.cumulative_update: {at_least: 1}}]}
    requires: {any: [{count: {nodes: {at_least: 3}}}, {workload.configuration_only_replica: true}]}
    caps: not-supported
    why: The page says that two nodes alone do not work. It does not say that the server of a configuration-only replica is a node of the cluster.
    failed: The availability group under Pacemaker has two nodes and no third server.
    fix: Add a third server with a configuration-only replica; it runs on any edition, including Express.
    asked:
      - Two-node Pacemaker cluster for a SQL AG?
      - Do I need three servers for SQL Server Always On on Linux?
      - We only have budget for two Linux VMs, can we build an availability group?
      - What is the minimum node count for an AG with Pacemaker?
    examples:
      holds:
        - {workload: {product: sql-server, topology: availability-group, release: sql-server-2019}, cluster: {service: pacemaker}, nodes: [{}, {}, {}]}
        - {workload: {product: sql-server, topology: availability-group, release: sql-server-2022}, cluster: {service: pacemaker}, nodes: [{}, {}, {}, {}]}
        - {workload: {product: sql-server, topology: availability-group, release: sql-server-2019, configuration_only_replica: true}, cluster: {service: pacemaker}, nodes: [{}, {}]}
        - {workload: {product: sql-server, topology: availability-group, release: sql-server-2017, cumulative_update: 1}, cluster: {service: pacemaker}, nodes: [{}, {}, {}]}
        - {workload: {product: sql-server, topology: availability-group, release: sql-server-2017, cumulative_update: 31}, cluster: {service: pacemaker}, nodes: [{}, {}, {}]}
      fails:
        - {workload: {product: sql-server, topology: availability-group, release: sql-server-2019, configuration_only_replica: false}, cluster: {service: pacemaker}, nodes: [{}, {}]}
      unknown:
        - {workload: {product: sql-server, topology: availability-group, release: sql-server-2019}, cluster: {service: pacemaker}, nodes: [{}, {}]}
      not-applicable:
        - {workload: {product: sql-server, topology: availability-group, release: sql-server-2017, cumulative_update: 0}, cluster: {service: pacemaker}, nodes: [{}, {}]}
        - {workload: {product: other, topology: availability-group, release: sql-server-2019}, cluster: {service: pacemaker}, nodes: [{}, {}]}
        - {workload: {product: sql-server, topology: failover-cluster-instance, release: sql-server-2019}, cluster: {service: pacemaker}, nodes: [{}, {}]}
        - {workload: {product: sql-server, topology: availability-group, release: sql-server-2019}, cluster: {service: mscs}, nodes: [{}, {}]}
