document: failover-cluster-instances

applies: {all: [{workload.product: sql-server}, {workload.topology: failover-cluster-instance}, {cluster.service: mscs}]}

clauses:
  - id: failover-cluster-instances.same-windows
    kind: requirement
    says: All nodes of a failover cluster instance run the same release of Windows Server.
    section: Elements of a failover cluster instance
    words: identical software configuration that includes operating system version and patch level
    requires: {any: [{same: nodes.os.release}, {cluster.rolling_upgrade: operating-system}]}
    caps: requirement-not-met
    why: >-
      The document describes the nodes this way and gives no support level. During a rolling upgrade of the cluster the releases differ for
      a while. The level is limited, because Microsoft does not say "unsupported".
    failed: "The nodes run different releases of Windows[: {nodes.os.release}]."
    fix: Finish the upgrade, so that all nodes run one release of Windows Server with the same updates.
    asked:
      - Mixed Windows versions in a SQL FCI?
      - Can one node of a clustered SQL Server run Windows Server 2019 and the other 2022?
      - We want to add a node with a newer OS to our failover cluster instance, is that OK?
      - Must the operating system match on all FCI servers?
    examples:
      holds:
        - {workload: {product: sql-server, topology: failover-cluster-instance}, cluster: {service: mscs, rolling_upgrade: workload}, nodes: []}
        - {workload: {product: sql-server, topology: failover-cluster-instance}, cluster: {service: mscs, rolling_upgrade: operating-system}, nodes: [{os: {release: azure-local}}, {}]}
      fails:
        - {workload: {product: sql-server, topology: failover-cluster-instance}, cluster: {service: mscs, rolling_upgrade: workload}, nodes: [{os: {release: azure-local}}, {os: {release: windows-nt-4.0}}]}
      unknown:
        - {workload: {}, cluster: {}, nodes: [{}]}
        - {workload: {product: sql-server}, cluster: {service: mscs}, nodes: [{}]}
      not-applicable:
        - {workload: {product: exchange-server}, cluster: {}, nodes: [{}]}
        - {workload: {topology: failover-cluster-instance}, cluster: {service: other}, nodes: [{}]}

  - id: failover-cluster-instances.same-sql-server
    kind: requirement
    says: All nodes of a failover cluster instance have the same release of SQL Server installed.
    section: Elements of a failover cluster instance
    words: version, patch level, components, and instance name
    requires: {any: [{same: nodes.workload_release}, {cluster.rolling_upgrade: workload}]}
    caps: requirement-not-met
    why: >-
      The document describes the nodes this way and gives no support level. The level is limited, because Microsoft does not say
      "unsupported".
    failed: "The nodes have different releases of SQL Server[: {nodes.workload_release}]."
    fix: Finish the upgrade of the instance on every node.
    asked:
      - Mixed SQL Server versions in one FCI?
      - Can the passive node of a clustered instance have a newer SQL Server?
      - We upgraded only one FCI node to the next major version, can it stay like that?
      - Must active and standby nodes have identical SQL releases?
    examples:
      holds:
        - {workload: {product: sql-server, topology: failover-cluster-instance}, cluster: {service: mscs, rolling_upgrade: workload}, nodes: []}
        - {workload: {product: sql-server, topology: failover-cluster-instance}, cluster: {service: mscs}, nodes: [{}]}
        - {workload: {product: sql-server, topology: failover-cluster-instance}, cluster: {service: mscs, rolling_upgrade: workload}, nodes: [{workload_release: 5.5}, {}]}
      fails:
        - {workload: {product: sql-server, topology: failover-cluster-instance}, cluster: {service: mscs, rolling_upgrade: operating-system}, nodes: [{workload_release: sql-server-2019}, {workload_release: sql-server-2022}]}
      unknown:
        - {workload: {}, cluster: {}, nodes: [{}]}
        - {workload: {product: sql-server}, cluster: {service: mscs}, nodes: [{}]}
      not-applicable:
        - {workload: {product: exchange-server}, cluster: {}, nodes: [{}]}
        - {workload: {}, cluster: {service: other}, nodes: [{workload_release: 5.5}]}

  - id: failover-cluster-instances.same-build
    kind: recommendation
    says: All nodes of a failover cluster instance have the same build of SQL Server.
    section: Elements of a failover cluster instance
    words: version, patch level, components, and instance name
    requires: {same: nodes.workload_build}
    why: The document describes the nodes this way and gives no support level. Builds differ on every patch day, so this is advice.
    failed: "The nodes have different builds of SQL Server[: {nodes.workload_build}]."
    fix: Finish the update of the instance on every node.
    asked:
      - Different CU levels on FCI nodes?
      - Must the SQL Server build number match on all cluster nodes?
      - We installed the cumulative update on the passive node only, is that supported?
      - Is a GDR or hotfix mismatch between clustered instance nodes a problem?
    examples:
      holds:
        - {workload: {product: sql-server, topology: failover-cluster-instance}, cluster: {service: mscs, rolling_upgrade: none}, nodes: [{workload_build: "16.0.4205.1"}, {workload_build: "16.0.4205.1"}]}
      fails:
        - {workload: {product: sql-server, topology: failover-cluster-instance}, cluster: {service: mscs, rolling_upgrade: none}, nodes: [{workload_build: "16.0.4205.1"}, {workload_build: "16.0.4145.4"}]}
      unknown:
        - {workload: {product: sql-server, topology: failover-cluster-instance}, cluster: {service: mscs, rolling_upgrade: none}, nodes: [{workload_build: "16.0.4205.1"}, {}]}
      not-applicable:
        - {workload: {product: exchange-server}, cluster: {}, nodes: [{}]}
        - {workload: {topology: availability-group}, cluster: {}, nodes: [{}]}
        - {workload: {}, cluster: {service: other}, nodes: [{}]}

  - id: failover-cluster-instances.same-updates
    kind: statement
    says: All nodes of a failover cluster instance have the same patch level of Windows and of SQL Server.
    section: Elements of a failover cluster instance
    words: version, patch level, components, and instance name
    stance: required
    asked:
      - Same patches on all FCI nodes?
      - Do SQL Server cluster nodes need identical Windows updates?
      - One node missed Patch Tuesday and validation warns about software update levels, does it matter?
      - How long can clustered SQL servers have different KBs and hotfixes?

  - id: failover-cluster-instances.pooled-disks
    kind: statement
    says: The nodes' local disks can be used for a failover cluster instance if Storage Spaces Direct pools them.
    section: Storage
    words: disks on a SAN, Storage Spaces Direct, or file shares
    applies: {cluster.storage_spaces_direct: true, some: {nodes: {nodes.data_storage: direct-attached}}}
    stance: allowed
    asked:
      - SQL FCI on S2D supported?
      - Can I build a SQL Server failover cluster instance without a SAN?
      - Our servers only have internal NVMe drives, can a clustered instance use them?
      - Does direct-attached local storage work for an FCI when pooled?

  - id: failover-cluster-instances.disaster-recovery
    kind: statement
    says: Starting with SQL Server 2012, a failover cluster instance may span subnets for disaster recovery.
    section: Benefits of failover cluster instances
    words: Disaster recovery via a multi-subnet FCI
    applies: {workload.release: {at_least: sql-server-2012}, cluster.geographically_dispersed: true}
    stance: allowed
    asked:
      - Multi-subnet SQL Server FCI supported?
      - Can a clustered SQL Server instance have nodes in different subnets?
      - We want an FCI node at the DR site without a stretched VLAN, is that possible?
      - Which version supports a geo-cluster across data centers?

  - id: failover-cluster-instances.local-binaries
    kind: statement
    says: The program files of a failover cluster instance are installed locally on each node.
    section: SQL Server binaries
    words: The product binaries are installed locally on each node of the FCI
    why: The document describes the nodes this way and gives no support level.
    stance: required
    asked:
      - Can the SQL Server binaries of an FCI be on a cluster disk?
      - Does each FCI node need its own copy of the program files?
