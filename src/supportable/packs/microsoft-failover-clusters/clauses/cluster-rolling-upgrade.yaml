document: cluster-rolling-upgrade

applies: {all: [{cluster.service: mscs}, {not: {workload.product: exchange-server}}, {some: {nodes: {nodes.os.release: [windows-server-2016, windows-server-2019, windows-server-2022, windows-server-2025]}}}]}

clauses:
  - id: cluster-rolling-upgrade.next-release
    kind: requirement
    says: During a rolling upgrade, a cluster has at most two consecutive releases of Windows Server.
    section: Requirements and limitations
    words: You can upgrade only to the next newer version of OS
    level_words: "[an upgrade across several versions at once is not possible]"
    requires:
      any:
        - every: {nodes: {nodes.os.release: [windows-server-2012-r2, windows-server-2016]}}
        - every: {nodes: {nodes.os.release: [windows-server-2016, windows-server-2019]}}
        - every: {nodes: {nodes.os.release: [windows-server-2019, windows-server-2022]}}
        - every: {nodes: {nodes.os.release: [windows-server-2022, windows-server-2025]}}
    caps: not-supported
    why: The page says "only" and gives no support level. Unsupported is chosen, because no other page allows another way to have two releases in a cluster.
    failed: "The nodes run releases of Windows Server that are not consecutive: {nodes.os.release}."
    fix: Upgrade one release at a time, or move the workload to a new cluster.
    asked:
      - skip a version in cluster rolling upgrade
      - Can I add a Windows Server 2022 node to a 2016 cluster?
      - We want to go from 2012 R2 straight to 2019 one host at a time, possible?
      - May three OS versions coexist in a mixed-mode failover cluster?
    examples:
      holds:
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2012-r2}}, {os: {release: windows-server-2016}}]}
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2016}}, {os: {release: windows-server-2019}}]}
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2019}}, {os: {release: windows-server-2022}}]}
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2022}}, {os: {release: windows-server-2025}}]}
      fails:
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2012}}, {os: {release: windows-server-2016}}]}
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2012-r2}}, {os: {release: windows-server-2019}}]}
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2012-r2}}, {os: {release: windows-server-2022}}]}
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2012-r2}}, {os: {release: windows-server-2025}}]}
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2016}}, {os: {release: windows-server-2022}}]}
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2019}}, {os: {release: windows-server-2025}}]}
      unknown:
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2022}}, {}]}
      not-applicable:
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2019}}, {os: {release: windows-server-2025}}]}
        - {workload: {product: other}, cluster: {service: lifekeeper}, nodes: [{os: {release: windows-server-2019}}, {os: {release: windows-server-2025}}]}
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2012}}, {os: {release: windows-server-2012-r2}}]}

  - id: cluster-rolling-upgrade.end-soon
    kind: statement
    says: A cluster with two releases of Windows Server is a temporary state; it should end within four weeks, be managed from a newer node, and storage should not be created or resized on the newer nodes.
    section: Requirements and limitations
    words: '"Mixed-OS" mode is a transitory mode for the cluster'
    applies: {cluster.rolling_upgrade: operating-system}
    stance: advice
    asked:
      - mixed OS mode time limit
      - Can we leave 2019 and 2022 nodes in one cluster for months?
      - Our rolling upgrade stalled halfway, is it safe to create or extend volumes?
      - From which node should I run Failover Cluster Manager during mixed mode?

  - id: cluster-rolling-upgrade.no-shared-virtual-disks
    kind: requirement
    says: A cluster whose nodes share VHDX files does not use a rolling upgrade.
    section: opening
    words: doesn't apply to clusters using virtual hard disks (.vhdx files)
    level_words: The following scenario is not supported
    applies: {all: [{cluster.rolling_upgrade: operating-system}, {some: {nodes: {nodes.virtual: true}}}]}
    requires: {any: [{cluster.shared_storage: {none_of: [shared-vhdx, vhd-set]}}, {in_matrix: cluster-rolling-upgrade.shared-disks}]}
    caps: not-supported
    why: The page excludes these clusters from its procedure. The level comes from its earlier revisions, starting with 2017; none allows such an upgrade.
    failed: Nodes that share virtual disk files are in a rolling upgrade.
    fix: Build a separate cluster with the newer release, and move the application.
    asked:
      - rolling upgrade of guest cluster with shared VHDX
      - Can I do a cluster OS rolling upgrade when VMs share a virtual hard disk?
      - Our virtual file cluster uses shared VHDX, can we upgrade one node at a time?
      - Does mixed-OS mode work for Hyper-V guest clusters on shared disk files?
    examples:
      holds:
        - {workload: {product: other}, cluster: {service: mscs, rolling_upgrade: operating-system, shared_storage: in-guest-iscsi}, nodes: [{virtual: true, os: {release: windows-server-2016}}]}
        - {workload: {product: other}, cluster: {service: mscs, rolling_upgrade: operating-system, shared_storage: none}, nodes: [{virtual: true, os: {release: windows-server-2025}}, {os: {release: windows-2000}}]}
      fails:
        - {workload: {product: other}, cluster: {service: mscs, rolling_upgrade: operating-system, shared_storage: shared-vhdx}, nodes: [{virtual: true, os: {release: windows-server-2019}}]}
      unknown:
        - {workload: {product: other}, cluster: {service: mscs, rolling_upgrade: operating-system}, nodes: [{virtual: true, os: {release: windows-server-2022}}]}
        - {workload: {product: other}, cluster: {service: mscs, rolling_upgrade: operating-system, shared_storage: vhd-set}, nodes: [{virtual: true, os: {release: windows-server-2022}}]}
      not-applicable:
        - {workload: {product: other}, cluster: {service: mscs, rolling_upgrade: operating-system, shared_storage: vhd-set}, nodes: [{virtual: false, os: {release: windows-server-2022}}]}
        - {workload: {product: other}, cluster: {service: mscs, rolling_upgrade: none, shared_storage: vhd-set}, nodes: [{virtual: true, os: {release: windows-server-2022}}]}
        - {workload: {product: exchange-server}, cluster: {service: mscs, rolling_upgrade: operating-system, shared_storage: vhd-set}, nodes: [{virtual: true, os: {release: windows-server-2022}}]}
        - {workload: {product: other}, cluster: {service: lifekeeper, rolling_upgrade: operating-system, shared_storage: vhd-set}, nodes: [{virtual: true, os: {release: windows-server-2022}}]}
        - {workload: {product: other}, cluster: {service: mscs, rolling_upgrade: operating-system, shared_storage: vhd-set}, nodes: [{virtual: true, os: {release: windows-server-2012-r2}}]}

  - id: cluster-rolling-upgrade.in-place
    kind: statement
    says: A node may be upgraded in place or reinstalled, to the next release of Windows Server; Hyper-V and a Scale-Out File Server have no downtime, and other workloads are down only for a failover.
    section: Frequently asked questions
    words: you can now perform an in-place upgrade of a cluster node
    asked:
      - in-place OS upgrade of cluster node
      - Can I upgrade a Hyper-V cluster without downtime?
      - Going from 2019 to 2022, must I wipe and reinstall each node or just run setup?
      - How much outage do SQL Server or SOFS see during a rolling OS upgrade?

  - id: cluster-rolling-upgrade.functional-level
    kind: statement
    says: A rolling upgrade can be rolled back until the cluster functional level is updated, but not afterwards.
    section: Step 4
    words: fully reversible until you update the cluster functional level
    asked:
      - Undo Update-ClusterFunctionalLevel
      - Can I revert a cluster OS rolling upgrade?
      - The new nodes misbehave, can we still go back to the old Windows version?
      - What is the point of no return when upgrading a failover cluster?
