# Instances on one machine or cluster, their names, and what is clustered with them.
parts:
  - of: before-installing-failover-clustering.instances
    rules:
      - {uses: several-instances, provided: each instance has disks and databases of its own}
      - {uses: named-instances}
      - {uses: drive-letters}
      - uses: instance-count
        requires: {uses.instance-count: {at_most: 50}}
        caps: not-supported
        failed: A cluster holds 25 instances with drive letters, and 50 on SMB shares.
        fix: Use a second cluster.
      - {id: up-to-25, uses: instance-count, applies: {uses.instance-count: {at_most: 25}}, provided: each instance has disks and databases of its own}
      - {id: more-than-25, uses: instance-count, unless_uses: smb-storage, applies: {uses.instance-count: {above: 25}}, provided: they lie on SMB shares}
      - id: more-than-25-on-disks
        uses: instance-count
        unless_uses: smb-storage
        applies: {uses.instance-count: {above: 25, at_most: 50}, any: [{uses: drive-letters}, {uses: san}, {uses: iscsi}, {uses: fibre-channel}]}
        caps: not-supported
        failed: A cluster holds 25 instances with drive letters, and 50 on SMB shares.
        fix: Use a second cluster.
      - uses: disk-shared-by-instances
        caps: not-supported
        failed: Failover cluster instances cannot share a drive.
        fix: Give each its own disks, or use Cluster Shared Volumes.

  - of: before-installing-failover-clustering.msdtc
    rules:
      - {uses: distributed-transactions}
      - {uses: no-clustered-msdtc, provided: you use neither distributed transactions nor SSIS}

  - of: before-installing-failover-clustering.analysis-services
    rules:
      - {uses: analysis-services}

  - of: before-installing-failover-clustering.addresses
    rules:
      - uses: mixed-address-dependencies
        caps: not-supported
        failed: An instance over several subnets mixes AND and OR dependencies of its addresses.
        fix: Keep one address for each subnet, joined by OR.
      - uses: several-addresses-in-a-subnet
        caps: not-supported
        failed: An instance over several subnets has two addresses in one of them.
        fix: Keep one address for each subnet.

  - of: failover-cluster-instances.disaster-recovery
    rules:
      - {uses: several-subnets}

  - of: sql-linux-subnets.several
    rules:
      - {uses: several-subnets, provided: the vendor of the system supports the sites}

  - of: failover-cluster-instances.same-windows
    rules:
      - uses: windows-and-linux-nodes
        caps: not-supported
        failed: One failover cluster instance cannot have nodes with both Windows and Linux.
        fix: Use one system on all nodes.

  - of: sql-linux-pacemaker-basics.across-distributions
    rules:
      - uses: different-distributions
        caps: not-supported
        failed: The nodes of one Pacemaker cluster run different distributions.
        fix: Use one distribution, or join two clusters by a distributed availability group.

  - of: sql-server-side-by-side.instances
    rules:
      - {uses: several-instances}
      - {uses: named-instances}
      - {uses: default-instance}
      - {uses: instance-beside-clustered-instance, provided: their ports differ}

  - of: sql-linux-failover-cluster-instances.default-instance
    rules:
      - {uses: default-instance}
      - uses: named-instances
        caps: not-supported
        failed: On Linux a server has no named instance of SQL Server.
        fix: Use the default instance, and give each instance servers of its own.
      - uses: several-instances
        unless_uses: containers
        caps: not-supported
        failed: On Linux a server has one instance of SQL Server.
        fix: Give each instance servers of its own.

  - of: reporting-services-availability.databases-alone
    rules:
      - {uses: report-server-databases, provided: only the databases of Reporting Services fail over}
      - {uses: reporting-services, applies: {workload.topology: availability-group}, provided: only the databases of Reporting Services fail over}
      - uses: clustered-reporting-services
        caps: not-supported
        failed: Reporting Services cannot be clustered.
        fix: Cluster its databases, and run several report servers as a scale-out deployment.

  - of: kb327518.no-load-balancing
    rules:
      - uses: failover-by-nlb
        caps: not-supported
        failed: Network Load Balancing is no high availability for SQL Server.
        fix: Use an availability group or a failover cluster instance.

  - of: kb327518.no-move-to-another-domain
    rules:
      - uses: changing-domain
        caps: not-supported
        failed: A failover cluster instance cannot move to another domain.
        fix: Uninstall it, move the nodes, and install it again.

  - of: sql-server-renaming.names
    rules:
      - uses: renaming-network-name
        unless_uses: [sql-replication, merge-replication, replication-subscriber, database-mirroring]
        applies: {workload.topology: failover-cluster-instance}
        provided: it takes no part in replication or mirroring
      - uses: renaming-nodes
        unless_uses: [sql-replication, merge-replication, replication-subscriber, database-mirroring]
        applies: {cluster.service: none, some: {nodes: {nodes.os.release: {family: windows}}}}
        provided: it takes no part in replication or mirroring, and you update sys.servers
      - uses: renaming-instance
        caps: not-supported
        failed: The name of an instance cannot be changed.
        fix: Install a new instance, or give clients an alias.
