document: read-scale-availability-groups

applies: {workload.product: sql-server, workload.topology: availability-group, cluster.service: none}

clauses:
  - id: read-scale-availability-groups.from-2017
    kind: requirement
    says: An availability group without a cluster (clusterless, read-scale) needs SQL Server 2017 or later.
    section: Read-scale availability groups without cluster
    words: all availability groups required a cluster
    level_words: introduces read-scale availability groups without a cluster
    requires: {workload.release: {at_least: sql-server-2017}}
    caps: not-supported
    why: Earlier releases do not have the feature.
    failed: An availability group of {workload.release} needs a Windows failover cluster.
    fix: Build the cluster, or use SQL Server 2017 or later.
    asked:
      - Always On without WSFC supported?
      - Can SQL Server 2016 run an AG without a Windows cluster?
      - We only need a reporting copy and no failover clustering, which version allows CLUSTER_TYPE = NONE?
      - What is the minimum release for a clusterless read-scale AG?
    examples:
      holds:
        - {workload: {product: sql-server, topology: availability-group, release: sql-server-2017}, cluster: {service: none}}
        - {workload: {product: sql-server, topology: availability-group, release: sql-server-2022}, cluster: {service: none}}
      fails:
        - {workload: {product: sql-server, topology: availability-group, release: sql-server-2016}, cluster: {service: none}}
      unknown:
        - {workload: {product: sql-server, topology: availability-group}, cluster: {service: none}}
      not-applicable:
        - {workload: {product: other, topology: availability-group}, cluster: {service: none}}
        - {workload: {product: sql-server, topology: failover-cluster-instance}, cluster: {service: none}}
        - {workload: {product: sql-server, topology: availability-group}, cluster: {service: mscs}}

  - id: read-scale-availability-groups.no-automatic-failover
    kind: statement
    says: An availability group without a cluster has no automatic failover; it is for read workloads and disaster recovery.
    section: Read-scale availability groups without cluster
    words: This isn't a high-availability setup
    asked:
      - Automatic failover in a clusterless AG?
      - Does a read-scale availability group give high availability?
      - Our primary died and the CLUSTER_TYPE NONE secondary did not take over, why?
      - Can SQL Server Always On without WSFC be used for DR?
