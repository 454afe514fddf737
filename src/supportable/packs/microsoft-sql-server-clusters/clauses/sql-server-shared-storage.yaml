document: sql-linux-failover-cluster-instances

# The page on Linux says this of Windows, too.
applies: {workload.product: sql-server, workload.topology: failover-cluster-instance, cluster.service: mscs}

clauses:
  - id: sql-linux-failover-cluster-instances.shared-storage
    kind: requirement
    says: A failover cluster instance has some form of shared storage; virtual machines without shared disks pool or replicate their local disks.
    section: Shared storage
    words: on Linux or Windows Server, require some form of shared storage
    applies: {cluster.shared_storage: none, some: {nodes: {nodes.virtual: true}}}
    requires: {any: [{cluster.storage_spaces_direct: true}, {replication.mechanism: third-party}]}
    caps: requirement-not-met
    why: >-
      The page says "require" and gives no support level. It accepts replicated storage, and the requirements for each release accept
      Storage Spaces Direct.
    failed: The nodes of the failover cluster instance have no shared storage.
    fix: Give them shared disks, an SMB share, Storage Spaces Direct or replicated volumes, or use an availability group.
    asked:
      - SQL FCI without shared storage?
      - Does a SQL Server failover cluster instance need a SAN?
      - Our VMs each have only their own virtual disks, can we build an FCI?
      - Is a shared-nothing clustered instance possible with local drives alone?
    examples:
      holds:
        - {workload: {product: sql-server, topology: failover-cluster-instance}, cluster: {service: mscs, shared_storage: none, storage_spaces_direct: true}, replication: {mechanism: none}, nodes: [{virtual: true}]}
        - {workload: {product: sql-server, topology: failover-cluster-instance}, cluster: {service: mscs, shared_storage: none, storage_spaces_direct: false}, replication: {mechanism: third-party}, nodes: [{virtual: true}]}
      fails:
        - {workload: {product: sql-server, topology: failover-cluster-instance}, cluster: {service: mscs, shared_storage: none, storage_spaces_direct: false}, replication: {mechanism: none}, nodes: [{virtual: true}]}
        - {workload: {product: sql-server, topology: failover-cluster-instance}, cluster: {service: mscs, shared_storage: none, storage_spaces_direct: false}, replication: {mechanism: none}, nodes: [{virtual: true}, {virtual: false}]}
      unknown:
        - {workload: {product: sql-server, topology: failover-cluster-instance}, cluster: {service: mscs, shared_storage: none, storage_spaces_direct: false}, nodes: [{virtual: true}]}
      not-applicable:
        - {workload: {product: sql-server, topology: failover-cluster-instance}, cluster: {service: mscs, shared_storage: vhd-set}, replication: {mechanism: none}, nodes: [{virtual: true}]}
        - {workload: {product: sql-server, topology: failover-cluster-instance}, cluster: {service: mscs, shared_storage: none, storage_spaces_direct: false}, replication: {mechanism: none}, nodes: [{virtual: false}]}
        - {workload: {product: sql-server, topology: failover-cluster-instance}, cluster: {service: pacemaker, shared_storage: none, storage_spaces_direct: false}, replication: {mechanism: none}, nodes: [{virtual: true}]}
        - {workload: {product: sql-server, topology: availability-group}, cluster: {service: mscs, shared_storage: none, storage_spaces_direct: false}, replication: {mechanism: none}, nodes: [{virtual: true}]}
        - {workload: {product: other, topology: failover-cluster-instance}, cluster: {service: mscs, shared_storage: none, storage_spaces_direct: false}, replication: {mechanism: none}, nodes: [{virtual: true}]}

  - id: sql-linux-failover-cluster-instances.replicated-storage
    kind: statement
    says: Storage that hardware or software replicates between the nodes' locations counts as shared.
    section: Shared storage
    words: requires some external method for storage replication
    applies: {replication.mechanism: third-party, cluster.geographically_dispersed: true, some: {nodes: {nodes.data_storage: direct-attached}}}
    stance: allowed
    asked:
      - SQL FCI on replicated storage?
      - Does DRBD or SIOS DataKeeper count as shared storage for SQL Server?
      - We have one SAN per site mirrored with SRDF or MetroCluster, can the FCI use it?
      - Can array-based or block-level replication back a stretched clustered instance?
