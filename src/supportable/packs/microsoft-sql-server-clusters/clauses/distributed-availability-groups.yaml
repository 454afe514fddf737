document: distributed-availability-groups

applies: {workload.product: sql-server, workload.topology: availability-group, workload.distributed_availability_group: true}

clauses:
  - id: distributed-availability-groups.from-2016
    kind: requirement
    says: A distributed availability group needs SQL Server 2016 or later on both sides.
    section: Version and edition requirements
    words: can't participate in distributed availability groups
    requires: {workload.release: {at_least: sql-server-2016}}
    caps: not-supported
    why: Earlier releases do not have the feature.
    failed: "{workload.release} cannot take part in a distributed availability group."
    fix: Upgrade the group first, or use log shipping.
    asked:
      - Minimum version for a distributed AG?
      - Can SQL Server 2014 be part of a distributed availability group?
      - We want to migrate off SQL Server 2012 with a DAG, will that work?
      - Which release do the global primary and forwarder need?
    examples:
      holds:
        - {workload: {product: sql-server, topology: availability-group, distributed_availability_group: true, release: sql-server-2016}}
        - {workload: {product: sql-server, topology: availability-group, distributed_availability_group: true, release: sql-server-2022}}
      fails:
        - {workload: {product: sql-server, topology: availability-group, distributed_availability_group: true, release: sql-server-2014}}
      unknown:
        - {workload: {product: sql-server, topology: availability-group, distributed_availability_group: true}}
      not-applicable:
        - {workload: {product: other, topology: availability-group, distributed_availability_group: true}}
        - {workload: {product: sql-server, topology: failover-cluster-instance, distributed_availability_group: true}}
        - {workload: {product: sql-server, topology: availability-group, distributed_availability_group: false}}

  - id: distributed-availability-groups.enterprise
    kind: requirement
    says: A distributed availability group needs Enterprise edition, except for links to Azure services.
    section: Version and edition requirements
    words: "[Standard edition is possible when connecting to Azure services]"
    requires: {workload.edition: {is_not: standard}}
    caps: requirement-not-met
    why: The edition tables say No for Standard edition; this page makes an exception that no fact identifies, so the level is limited.
    failed: Standard edition does not support distributed availability groups, except for the link to an Azure service such as SQL Managed Instance.
    fix: Use Enterprise edition.
    asked:
      - Distributed AG on Standard edition?
      - Do I need SQL Server Enterprise for a distributed availability group?
      - We want to join two basic AGs with a DAG for DR, is that possible?
      - Can Standard use the Managed Instance link to Azure?
    examples:
      holds:
        - {workload: {product: sql-server, topology: availability-group, distributed_availability_group: true, edition: enterprise}}
      fails:
        - {workload: {product: sql-server, topology: availability-group, distributed_availability_group: true, edition: standard}}
      unknown:
        - {workload: {product: sql-server, topology: availability-group, distributed_availability_group: true}}
      not-applicable:
        - {workload: {product: other, topology: availability-group, distributed_availability_group: true}}
        - {workload: {product: sql-server, topology: failover-cluster-instance, distributed_availability_group: true}}
        - {workload: {product: sql-server, topology: availability-group, distributed_availability_group: false}}

  - id: distributed-availability-groups.may-differ
    kind: statement
    says: The two availability groups, each with up to nine replicas, may have different clusters, domains and Windows releases, or run on Windows and Linux; for a migration, the second may run a later SQL Server release.
    section: Version and edition requirements
    words: This includes cross-domain and even cross-platform
    stance: allowed
    asked:
      - Distributed AG across different domains?
      - Can the two sides of a distributed availability group run different Windows Server versions?
      - We want to migrate to a newer SQL Server on a new cluster through a DAG, is that supported?
      - Can the forwarder be on Linux while the global primary is on Windows?
      - How many replicas can a distributed AG have in total?

  - id: distributed-availability-groups.by-hand
    kind: statement
    says: A distributed availability group supports manual failover only, and each of its two groups needs a listener.
    section: Overview; Disaster recovery and multi-site scenarios
    words: "[only manual failover; the underlying groups have a listener]"
    asked:
      - Automatic failover for a distributed AG?
      - Does each side of a distributed availability group need a listener?
      - Our primary site went down and the DAG forwarder did not take over, why?
      - Must a distributed Always On group be switched over manually?

  - id: distributed-availability-groups.locations
    kind: statement
    says: The two groups of a distributed availability group may be in different locations.
    section: Overview
    words: "[the groups need not be in the same location]"
    applies: {cluster.geographically_dispersed: true}
    stance: allowed
    asked:
      - Distributed AG across data centers?
      - Can a distributed availability group span regions?
      - We want a DAG from on-premises SQL Server to a remote DR site, is that possible?
      - May global primary and forwarder be geographically separated?
