# The fields that no vendor owns.
fields:
  workload.product:
    kind: name
    meaning: the clustered application
    collect: name it in a deployment file, or add the application's own export
    values: [exchange-server, sql-server, oracle-database, postgresql, mariadb, mysql, sap-hana, sap-s4hana, sap-netweaver, hyper-v, file-server, print-server, dhcp-server, other]
  workload.release:
    kind: name
    meaning: the product's release
    collect: 'Exchange Management Shell: `Get-ExchangeServer | Export-Clixml`; before 2007, Exchange System Manager, Help, About; SQL Server: `SELECT @@VERSION`'
    families:
      exchange-server: ['5.5', '2000', '2003', '2007', '2010', '2013', '2016', '2019', subscription-edition]
      sql-server: [sql-server-2005, sql-server-2008, sql-server-2008-r2, sql-server-2012, sql-server-2014, sql-server-2016, sql-server-2017, sql-server-2019, sql-server-2022, sql-server-2025]
      oracle-database: [oracle-database-10.2, oracle-database-11.1, oracle-database-11.2, oracle-database-12.1, oracle-database-12.2, oracle-database-18c, oracle-database-19c, oracle-database-21c, oracle-database-26ai]
      postgresql: [postgresql-9.3, postgresql-9.4, postgresql-9.5, postgresql-9.6, postgresql-10, postgresql-11, postgresql-12, postgresql-13, postgresql-14, postgresql-15, postgresql-16, postgresql-17, postgresql-18]
      mariadb: [mariadb-10.4, mariadb-10.5, mariadb-10.6, mariadb-10.11, mariadb-11.4, mariadb-11.8, mariadb-12.3]
      mysql: [mysql-5.6, mysql-5.7, mysql-8.0, mysql-8.4, mysql-9.7]
      sap-hana: [sap-hana-1.0, sap-hana-2.0]
  workload.edition:
    kind: name
    meaning: the product's edition
    collect: 'Exchange Management Shell: `Get-ExchangeServer | Export-Clixml` (Edition)'
    values: [standard, enterprise, standard-evaluation, enterprise-evaluation, coexistence, express, web, developer]
  workload.extended_support:
    kind: name
    meaning: what was bought (or is included) for the time after the end of the product's support; `none` when nothing was
    collect: ask the customer, or whoever buys the licences
    values: [extended-security-updates, extended-support]
  workload.service_pack:
    kind: integer
    meaning: the product's service pack; `none` is 0
    collect: 'Exchange Management Shell: `Get-ExchangeServer`, AdminDisplayVersion; SQL Server: `SELECT @@VERSION`'
    none_is: 0
  workload.cumulative_update:
    kind: integer
    meaning: the product's cumulative update; `none` is 0
    collect: 'Exchange Management Shell: `Get-ExchangeServer`, AdminDisplayVersion; SQL Server: `SELECT @@VERSION`'
    none_is: 0
  workload.update_rollup:
    kind: integer
    meaning: the product's update rollup; `none` is 0
    collect: file version of `ExSetup.exe`; AdminDisplayVersion does not show a rollup
    none_is: 0
  workload.build:
    kind: version
    meaning: the product's build as the directory records it
    collect: 'Exchange Management Shell: `Get-ExchangeServer | Export-Clixml`'
  workload.topology:
    kind: name
    meaning: how the product is made highly available
    collect: 'Exchange Management Shell: `Get-MailboxServer | Export-Clixml`, or msExchClusterStorageType; ask the database''s administrator'
    values: [single-copy-cluster, cluster-continuous-replication, database-availability-group, failover-cluster-instance, availability-group, real-application-clusters, streaming-replication, galera-cluster, scale-up-system-replication, scale-out-system-replication, file-server-for-general-use, scale-out-file-server]
  workload.fewest_database_copies:
    kind: integer
    meaning: copies of the database that has fewest copies
    collect: 'Exchange Management Shell: `Get-MailboxDatabaseCopyStatus *`'
  workload.databases_without_raid:
    kind: boolean
    meaning: whether databases lie on single disks without RAID (JBOD)
    collect: ask the storage administrator
  workload.copies_on_one_disk_type:
    kind: boolean
    meaning: whether all copies of each database lie on disks of one sector type (512, 512e or 4K)
    collect: '`Get-Disk` on every node (LogicalSectorSize, PhysicalSectorSize)'
  workload.forefront_security:
    kind: boolean
    meaning: whether Forefront Security for Exchange Server runs with the workload
    collect: the list of services or installed programs of a node
  workload.cluster_mode:
    kind: name
    meaning: 'active-active: as many Exchange virtual servers as nodes or more; active-passive: fewer'
    collect: compare the cluster's Exchange virtual servers with its nodes
    values: [active-active, active-passive]
  workload.databases_per_storage_group:
    kind: integer
    meaning: databases in the fullest storage group
    collect: 'Exchange Management Shell: `Get-MailboxDatabase | Group StorageGroup`'
  workload.database_copies:
    kind: integer
    meaning: copies of the database that has most copies
    collect: 'Exchange Management Shell: `Get-MailboxDatabaseCopyStatus *`'
  workload.within_scaling_limits:
    kind: boolean
    meaning: whether an active-active cluster stays within the scaling limits that its vendor publishes
    collect: compare the connected users and the load of each node with the limits in the vendor's own article
  directory.oldest_server_release:
    kind: name
    meaning: the oldest operating system among the writable domain controllers and global catalogs of the forest
    collect: '`Get-ADDomainController -Filter *` in every domain (OperatingSystem)'
    families:
      windows: [windows-nt-4.0, windows-2000, windows-server-2003, windows-server-2003-r2, windows-server-2008, windows-server-2008-r2, windows-server-2012, windows-server-2012-r2, windows-server-2016, windows-server-2019, windows-server-2022, windows-server-2025]
  directory.newest_server_release:
    kind: name
    meaning: the newest operating system among the writable domain controllers and global catalogs of the forest
    collect: '`Get-ADDomainController -Filter *` in every domain (OperatingSystem)'
    families:
      windows: [windows-nt-4.0, windows-2000, windows-server-2003, windows-server-2003-r2, windows-server-2008, windows-server-2008-r2, windows-server-2012, windows-server-2012-r2, windows-server-2016, windows-server-2019, windows-server-2022, windows-server-2025]
  directory.forest_functional_level:
    kind: name
    meaning: the functional level of the Active Directory forest, by the release of Windows it is named for
    collect: '`Get-ADForest` (ForestMode)'
    families:
      windows: [windows-2000, windows-server-2003, windows-server-2003-r2, windows-server-2008, windows-server-2008-r2, windows-server-2012, windows-server-2012-r2, windows-server-2016, windows-server-2019, windows-server-2022, windows-server-2025]
    feature: true
  replication.mechanism:
    kind: name
    meaning: what replicates the workload's data; `none` when nothing does
    collect: ask the administrator; `Get-DatabaseAvailabilityGroup` (ThirdPartyReplication)
    values: [continuous-replication, third-party-api, third-party]
  replication.timing:
    kind: name
    meaning: 'when the host sees a replicated write as done: after both ends have it (synchronous) or after its own (asynchronous)'
    collect: ask the maker of the replication
    values: [synchronous, asynchronous]
  replication.replaces_native:
    kind: boolean
    meaning: whether a third-party replication solution does everything that continuous replication did and that its API turns off
    collect: ask the maker of the replication
  replication.write_order_assured:
    kind: boolean
    meaning: whether the maker of the replication has assured the customer that the order of writes is preserved
    collect: ask the customer for the maker's statement
  workload.version:
    kind: version
    meaning: the product's full version number
    collect: 'SQL Server: `SELECT SERVERPROPERTY(''ProductVersion'')`; Oracle Database: `SELECT version FROM v$instance`'
  workload.replicas:
    kind: integer
    meaning: replicas of the availability group, a configuration-only replica included
    collect: '`SELECT * FROM sys.availability_replicas`'
  workload.synchronous_replicas:
    kind: integer
    meaning: replicas of the availability group that commit synchronously, the primary included
    collect: '`SELECT * FROM sys.availability_replicas` (availability_mode)'
  workload.configuration_only_replica:
    kind: boolean
    meaning: whether one replica of the availability group holds its configuration only
    collect: '`SELECT * FROM sys.availability_replicas` (availability_mode_desc)'
  workload.basic_availability_group:
    kind: boolean
    meaning: whether the availability group is a basic one
    collect: '`SELECT basic_features FROM sys.availability_groups`'
  workload.contained_availability_group:
    kind: boolean
    meaning: whether the availability group is a contained one
    collect: '`SELECT is_contained FROM sys.availability_groups`'
  workload.distributed_availability_group:
    kind: boolean
    meaning: whether the availability group is part of a distributed one
    collect: '`SELECT is_distributed FROM sys.availability_groups`'
  workload.databases:
    kind: integer
    meaning: databases of the availability group, or of the instance
    collect: '`SELECT * FROM sys.databases`'
  workload.instances:
    kind: integer
    meaning: instances of the product in the cluster
    collect: '`Get-ClusterGroup`, or the cluster''s configuration'
  workload.hana_agents:
    kind: name
    meaning: the generation of the resource agents that manage SAP HANA
    collect: '`rpm -q SAPHanaSR SAPHanaSR-ScaleOut SAPHanaSR-angi`'
    values: [sap-hana-sr, sap-hana-sr-angi]
  workload.hana_scenario:
    kind: name
    meaning: what the second site of SAP HANA is for
    collect: ask the administrator; `SAPHanaSR-showAttr`
    values: [performance-optimised, cost-optimised]
  workload.hana_standby_nodes:
    kind: boolean
    meaning: whether a scaled-out SAP HANA has standby nodes
  workload.simple_mount:
    kind: boolean
    meaning: whether SAP's file systems are mounted by the system, not by the cluster (the "simple mount" structure)
    collect: '`crm configure show`: no Filesystem resource for the instances'
  workload.possible_owners:
    kind: integer
    meaning: nodes on which the cluster may run the instance
    collect: the cluster's location rules, or the possible owners of its resources
  workload.file_system:
    kind: name
    meaning: the file system that holds the database files
    collect: '`findmnt -T DIRECTORY`, or the properties of the volume'
    values: [ntfs, refs, xfs, ext4, other]
  workload.own_group:
    kind: boolean
    meaning: whether each instance has a cluster group of its own, with its own disks, IP address and names
    collect: '`Get-ClusterResource`, compared with `Get-ClusterGroup`'
  workload.production:
    kind: boolean
    meaning: whether the deployment serves production
    collect: ask the customer
  cluster.service:
    kind: name
    meaning: the cluster service that moves the workload between nodes; `none` for no cluster
    collect: the list of services of a node (`Get-Service | Export-Clixml`), or the cluster's configuration file
    values: [mscs, veritas-cluster-server, lifekeeper, expresscluster, autostart, serviceguard, pacemaker, red-hat-cluster-suite, solaris-cluster, powerha, primecluster, dxenterprise, oracle-clusterware, patroni, other]
  cluster.version:
    kind: version
    meaning: the version of the cluster service
    collect: the cluster product's own version command
  cluster.name:
    kind: text
    meaning: the cluster's name
    collect: the cluster's configuration file
  cluster.configuration_includes:
    kind: text
    meaning: the files that the cluster's configuration file includes, by name
    collect: '`main.cf`'
  cluster.geographically_dispersed:
    kind: boolean
    meaning: whether nodes of the cluster stand in different sites
  cluster.architecture_reviewed:
    kind: boolean
    meaning: whether the operating system's vendor has looked at the configuration of a cluster over several sites and supports it
    collect: ask the administrator for the vendor's review
  cluster.quorum:
    kind: name
    meaning: the quorum model
    collect: '`Get-ClusterQuorum`; before 2008, Cluster Administrator, cluster properties'
    values: [node-majority, node-and-file-share-majority, node-and-disk-majority, disk-only]
  cluster.witness.kind:
    kind: name
    meaning: what votes beside the nodes of a Windows cluster; `none` when nothing does
    collect: '`Get-ClusterQuorum` (QuorumResource)'
    values: [disk, file-share, cloud]
    feature: true
  cluster.witness.in_domain:
    kind: boolean
    meaning: whether the device with the witness share belongs to a domain; a NAS or a router with a USB disk does not
    collect: ask the administrator of the share
  cluster.workgroup:
    kind: boolean
    meaning: whether the cluster was made without Active Directory, for nodes without a domain or of several
    collect: '`(Get-Cluster).AdministrativeAccessPoint` is `Dns`'
  cluster.rolling_upgrade:
    kind: name
    meaning: what is upgraded at this time on one node after the other; `none` outside an upgrade
    values: [operating-system, workload]
  cluster.functional_level:
    kind: name
    meaning: the functional level of a Windows cluster, by the release of Windows it belongs to
    collect: '`(Get-Cluster).ClusterFunctionalLevel`: 8 is 2012 R2, 9 is 2016, 10 is 2019, 11 is 2022, 12 is 2025'
    families:
      windows: [windows-server-2012-r2, windows-server-2016, windows-server-2019, windows-server-2022, windows-server-2025]
  cluster.single_lan:
    kind: boolean
    meaning: whether the private and the public networks between the nodes each appear as one LAN without routing
    collect: ask the network administrator; compare the subnets of the nodes
  cluster.writable_domain_controller:
    kind: boolean
    meaning: whether every node can reach a writable domain controller
    collect: '`nltest /dsgetdc:DOMAIN /writable` on every node'
  cluster.msdtc:
    kind: name
    meaning: how the Distributed Transaction Coordinator runs; `none` when it does not run on any node
    collect: Cluster Administrator, or `cluster res`, and the services of the nodes
    values: [in-default-group, in-other-group, not-clustered]
  cluster.failback:
    kind: boolean
    meaning: whether groups return to their preferred node by themselves
    collect: Cluster Administrator, group properties, Failback
  cluster.components_certified:
    kind: boolean
    meaning: every hardware and software component holds the `Certified for Windows Server` logo of the release in use
    collect: look each component up in the Windows Server Catalog
  cluster.validation:
    kind: name
    meaning: the result of the last complete validation run; `none` when none was made
    collect: '`Test-Cluster`; reports are kept in `%SystemRoot%\Cluster\Reports`'
    values: [passed, passed-with-warnings, cancelled, failed]
  cluster.validated_on:
    kind: date
    meaning: the day of the last complete validation run
    collect: the date of the newest report in `%SystemRoot%\Cluster\Reports`
  cluster.used_only_by_dag:
    kind: boolean
    meaning: whether the cluster under the DAG serves nothing else
    collect: '`Get-ClusterGroup`'
  cluster.dac_mode:
    kind: boolean
    meaning: whether Datacenter Activation Coordination mode is on
    collect: 'Exchange Management Shell: `Get-DatabaseAvailabilityGroup`, DatacenterActivationMode'
  cluster.round_trip_ms:
    kind: integer
    meaning: round-trip network latency between the two farthest nodes, in milliseconds
    collect: measure it between the nodes
  cluster.witness.is_member:
    kind: boolean
    meaning: whether the witness server is a node of the cluster, or a member of the DAG
    collect: 'Exchange Management Shell: `Get-DatabaseAvailabilityGroup`, WitnessServer'
  cluster.witness.on_dfs:
    kind: boolean
    meaning: whether the witness directory is a DFS share
    collect: 'Exchange Management Shell: `Get-DatabaseAvailabilityGroup`, WitnessDirectory'
  cluster.witness.same_forest:
    kind: boolean
    meaning: whether the witness server is in the Active Directory forest of the cluster
    collect: '`Get-ADForest` on both'
  cluster.witness.os.release:
    kind: name
    meaning: the operating system release of the witness server; `other` for a NAS, Linux or anything else but Windows
    collect: '`Get-CimInstance Win32_OperatingSystem` on the witness'
    families:
      windows: [windows-nt-4.0, windows-2000, windows-server-2003, windows-server-2003-r2, windows-server-2008, windows-server-2008-r2, windows-server-2012, windows-server-2012-r2, windows-server-2016, windows-server-2019, windows-server-2022, windows-server-2025]
      windows-client: [windows-7, windows-8.1, windows-10, windows-11]
      other: [other]
  cluster.fencing_enabled:
    kind: boolean
    meaning: whether the cluster fences failed nodes
    collect: '`cibadmin --query`; with cman, FENCE_JOIN in `/etc/sysconfig/cman`'
  cluster.shared_storage:
    kind: name
    meaning: how the nodes that are virtual machines share disks; `none` when they share none
    collect: the disks of each virtual machine in its settings, and the guest's own iSCSI sessions
    values: [rdm-physical, rdm-virtual, vmdk-multi-writer, vmdk-clustered, in-guest-iscsi, nfs, vvol, vsan, vhd-set, shared-vhdx, virtual-fibre-channel, smb-share, azure-shared-disk, azure-premium-file-share, azure-elastic-san, ebs-multi-attach, fsx-for-windows, fsx-for-netapp-ontap]
    feature: true
  cluster.shared_disk_controller:
    kind: name
    meaning: the virtual SCSI controller of the shared disks
    collect: 'the settings of each virtual machine: SCSI controller, type'
    values: [pvscsi, lsi-logic-sas, nvme, other]
  cluster.scsi_bus_sharing:
    kind: name
    meaning: the bus sharing of the controller of the shared disks; `none` when it is off
    collect: 'the settings of each virtual machine: SCSI controller, bus sharing'
    values: [physical, virtual]
  cluster.release_reservation_on_power_off:
    kind: boolean
    meaning: whether a controller of shared disks gives reservations up at power off
    collect: '`scsiX.releaseResvOnPowerOff` in each virtual machine''s configuration file (.vmx)'
  cluster.nodes_share_host:
    kind: boolean
    meaning: whether two nodes may run on the same hypervisor host
    collect: the hosts of the virtual machines, and the anti-affinity rules
  cluster.listed_by_hypervisor_vendor:
    kind: boolean
    meaning: whether a compatibility or interoperability guide of the hypervisor's vendor lists the cluster service on this system
    collect: look the product up in the hypervisor vendor's guides
  cluster.within_hypervisor_limits:
    kind: boolean
    meaning: whether the cluster has at most as many nodes as the hypervisor vendor's guide allows
    collect: count the nodes and look the maximum up in the guide; for Windows clusters on vSphere, Table 1 of KB 313472 (8.x) or KB 313230 (7.x)
  cluster.shared_volumes:
    kind: boolean
    meaning: whether the workload's files lie on Cluster Shared Volumes
    collect: '`Get-ClusterSharedVolume`'
  cluster.mounted_volumes:
    kind: boolean
    meaning: whether clustered disks are mounted as folders of another volume
    collect: '`mountvol` on the node that owns the disks'
    feature: true
  cluster.storage_spaces:
    kind: boolean
    meaning: whether the cluster's disks come from Storage Spaces
    collect: '`Get-StoragePool` on a node'
  cluster.storage_spaces_direct:
    kind: boolean
    meaning: whether the nodes pool their own drives by Storage Spaces Direct
    collect: '`Get-ClusterStorageSpacesDirect` (State)'
  cluster.san_in_pool:
    kind: boolean
    meaning: whether disks of a SAN are among the drives that Storage Spaces Direct pools
    collect: '`Get-StoragePool -IsPrimordial $false | Get-PhysicalDisk` (BusType)'
  cluster.fencing_devices:
    kind: integer
    meaning: configured fencing devices, without those that only serve tests
    collect: '`cibadmin --query`'
  cluster.sbd:
    kind: boolean
    meaning: whether SBD is in use, with or without a shared device
    collect: '`cibadmin --query` (have-watchdog), or `systemctl is-enabled sbd`'
    feature: true
  cluster.sbd_devices:
    kind: integer
    meaning: shared disks that SBD uses; `none` is 0 (SBD without disk)
    collect: SBD_DEVICE in `/etc/sysconfig/sbd`
    none_is: 0
  cluster.sbd_disk_plain:
    kind: boolean
    meaning: whether SBD's disks serve nothing else and lie outside LVM, DRBD and RAID run by the nodes
    collect: '`lsblk` on a node, for the disks of SBD_DEVICE'
  cluster.startup_fencing:
    kind: boolean
    meaning: whether the cluster fences nodes that it does not see when it starts
    collect: '`cibadmin --query` (startup-fencing)'
  cluster.watchdog_fencing:
    kind: boolean
    meaning: whether SBD's watchdog fences every node by itself, without a fencing device
    collect: '`cibadmin --query`: have-watchdog is true and stonith-watchdog-timeout is set and not 0'
  cluster.no_quorum_policy:
    kind: name
    meaning: what the cluster does without quorum
    collect: '`cibadmin --query`'
    values: [stop, freeze, ignore, suicide, demote, fence]
  cluster.have_quorum:
    kind: boolean
    meaning: whether the cluster had quorum when the evidence was made
    collect: '`crm_mon --output-as=xml` or `cibadmin --query`'
  cluster.maintenance_mode:
    kind: boolean
    meaning: whether the whole cluster is in maintenance mode
    collect: '`cibadmin --query`'
  cluster.stack:
    kind: name
    meaning: the messaging layer under Pacemaker
    collect: '`cibadmin --query`'
    values: [corosync, cman, heartbeat, openais]
  cluster.transport:
    kind: name
    meaning: the corosync transport
    collect: '`/etc/corosync/corosync.conf`'
    values: [knet, udpu, udp]
    feature: true
  cluster.knet_transport:
    kind: name
    meaning: the protocol under knet links; `none` when it is not set
    collect: '`knet_transport` in `/etc/corosync/corosync.conf`'
    values: [udp, sctp]
  cluster.broadcast_over_ipv6:
    kind: boolean
    meaning: whether corosync broadcasts its messages and its networks are IPv6
    collect: '`broadcast` and the addresses in `/etc/corosync/corosync.conf`'
  cluster.links:
    kind: integer
    meaning: corosync links (rings) between the nodes
    collect: '`corosync-cfgtool -s`, or `/etc/corosync/corosync.conf`'
  cluster.links_on_different_networks:
    kind: boolean
    meaning: whether each corosync link has a network of its own
    collect: compare the addresses of the links in `/etc/corosync/corosync.conf`
  cluster.link_redundancy:
    kind: name
    meaning: what makes a link of the cluster redundant below corosync; `none` when nothing does
    collect: '`ls /proc/net/bonding` and `teamdctl DEVICE state` on the nodes; for the infrastructure, ask the administrator'
    values: [bonding, teaming, infrastructure]
  cluster.bonding_mode:
    kind: name
    meaning: the mode of the bonded interfaces that carry the cluster's messages
    collect: '`cat /proc/net/bonding/DEVICE`'
    values: [balance-rr, active-backup, balance-xor, broadcast, 802.3ad, balance-tlb, balance-alb]
    feature: true
  cluster.token_timeout_ms:
    kind: integer
    meaning: the corosync token timeout in milliseconds
    collect: '`corosync-cmapctl runtime.config.totem.token`, or `/etc/corosync/corosync.conf` where it is set'
    feature: true
  cluster.two_node:
    kind: boolean
    meaning: whether corosync's two-node mode is on
    collect: '`/etc/corosync/corosync.conf`'
  cluster.expected_votes:
    kind: integer
    meaning: the votes corosync expects
    collect: '`/etc/corosync/corosync.conf`'
  cluster.quorum_devices:
    kind: integer
    meaning: quorum devices of the cluster (corosync's qdevice, Galera's garbd); `none` is 0
    collect: '`pcs quorum config`, or `/etc/corosync/corosync.conf`'
    none_is: 0
    feature: true
  cluster.quorum_device_heuristics:
    kind: boolean
    meaning: whether the quorum device uses heuristics; `none` when they are not set
    collect: '`pcs quorum config`, or `/etc/corosync/corosync.conf`'
  cluster.resilient_storage:
    kind: boolean
    meaning: 'whether the cluster uses DLM or what is built on it: GFS2, OCFS2, clvmd, lvmlockd, cmirror'
    collect: '`cibadmin --query`, and `dlm_tool ls` on a node'
  cluster.disaster_recovery_site:
    kind: boolean
    meaning: whether the cluster is the secondary site of another and serves disaster recovery only
  hardware.catalog_listing:
    kind: name
    meaning: how the hardware is listed in the HCL, Windows Catalog or Windows Server Catalog; `none` when it is not listed
    collect: look the complete system up in the catalogue (category Cluster), or ask the hardware vendor for the listing
    values: [cluster-system, geo-cluster-system, components-only]
  hardware.rhel_certified:
    kind: boolean
    meaning: whether the hardware, hypervisor or provider is certified for the release of RHEL
    collect: look each up in Red Hat's catalogue of certified systems
  hardware.catalog_checked_on:
    kind: date
    meaning: the day somebody looked the hardware up in the list
    collect: ask who looked it up
  hardware.vendor:
    kind: text
    meaning: who made the machines
    collect: '`Get-CimInstance Win32_ComputerSystem | Export-Clixml`'
  hardware.model:
    kind: text
    meaning: the model of the machines
    collect: '`Get-CimInstance Win32_ComputerSystem | Export-Clixml`'
  nodes.os.release:
    kind: name
    meaning: the operating system release
    collect: '`Get-CimInstance Win32_OperatingSystem | Export-Clixml`, or `cat /etc/os-release`'
    families:
      windows: [windows-nt-4.0, windows-2000, windows-server-2003, windows-server-2003-r2, windows-server-2008, windows-server-2008-r2, windows-server-2012, windows-server-2012-r2, windows-server-2016, windows-server-2019, windows-server-2022, windows-server-2025]
      rhel: [rhel-5, rhel-6, rhel-7, rhel-8, rhel-9, rhel-10]
      sles: [sles-11, sles-12, sles-15, sles-16]
      ubuntu: [ubuntu-16.04, ubuntu-18.04, ubuntu-20.04, ubuntu-22.04, ubuntu-24.04, ubuntu-26.04]
      oracle-linux: [oracle-linux-4, oracle-linux-5, oracle-linux-6, oracle-linux-7, oracle-linux-8, oracle-linux-9, oracle-linux-10]
      azure-local: [azure-local]
  nodes.os.edition:
    kind: name
    meaning: the operating system edition
    collect: '`Get-CimInstance Win32_OperatingSystem | Export-Clixml` (OperatingSystemSKU, OSProductSuite)'
    values: [standard, enterprise, datacenter, advanced-server, web, datacenter-azure-edition, essentials, hyper-v-server, for-sap]
  nodes.os.extended_support:
    kind: name
    meaning: what was bought (or is included) for the time after the end of the operating system's support; `none` when nothing was
    collect: ask the customer; `subscription-manager repos --list-enabled`, `SUSEConnect --status`, `pro status`
    values: [extended-security-updates, ltss, lts, espos, eus, enhanced-eus, update-services-for-sap, els, extended-life-cycle-premium, ubuntu-pro, extended-support]
  nodes.os.minor_release:
    kind: integer
    meaning: the minor release of RHEL (4 for RHEL 8.4)
    collect: '`cat /etc/redhat-release`'
  nodes.os.service_pack:
    kind: integer
    meaning: the operating system's service pack, or the minor release of SLES 16; `none` is 0
    collect: '`Get-CimInstance Win32_OperatingSystem` (ServicePackMajorVersion), or `cat /etc/os-release`'
    none_is: 0
  nodes.os.build:
    kind: version
    meaning: the operating system's build
    collect: '`Get-CimInstance Win32_OperatingSystem` (Version)'
  nodes.os.architecture:
    kind: name
    meaning: the processor architecture of the operating system
    collect: '`Get-CimInstance Win32_OperatingSystem` (OSArchitecture), or `uname -m`'
    values: [x86, x64, itanium, arm64, ppc64le, s390x]
  nodes.os.recent_release:
    kind: boolean
    meaning: whether the installed release of Azure Local is at most six months old
  nodes.os.server_core:
    kind: boolean
    meaning: whether the installation is Server Core
    collect: registry value InstallationType
  nodes.domain_role:
    kind: name
    meaning: the machine's role in its domain
    collect: '`Get-CimInstance Win32_ComputerSystem | Export-Clixml` (DomainRole)'
    values: [member-server, domain-controller, read-only-domain-controller, stand-alone-server]
  nodes.domain:
    kind: text
    meaning: the domain the machine belongs to
    collect: '`Get-CimInstance Win32_ComputerSystem` (Domain)'
  nodes.ad_site:
    kind: text
    meaning: the Active Directory site of the machine
    collect: '`nltest /dsgetsite`'
  nodes.virtual:
    kind: boolean
    meaning: whether the machine is virtual
    collect: '`Get-CimInstance Win32_ComputerSystem` (Model), or `systemd-detect-virt`'
  nodes.hypervisor:
    kind: name
    meaning: the hypervisor under a virtual machine
    collect: '`Get-CimInstance Win32_ComputerSystem` (Model), or `systemd-detect-virt`'
    values: [hyper-v, vmware, kvm, xen, virtualbox, z-vm, proxmox-ve, nutanix-ahv, openshift-virtualization, red-hat-virtualization, oracle-linux-kvm, xenserver, xcp-ng, oracle-vm-server, azure-local, other]
  nodes.hypervisor_validated:
    kind: boolean
    meaning: whether the hypervisor is validated in Microsoft's Server Virtualization Validation Program, or its maker has a joint support relationship with Microsoft
    collect: look the hypervisor up in the Windows Server Catalog, Server Virtualization
  nodes.virtual_machine_snapshots:
    kind: boolean
    meaning: whether snapshots of the virtual machine are made
    collect: 'ask the hypervisor''s administrator; Hyper-V: `Get-VMSnapshot`'
    feature: true
  nodes.dynamic_memory:
    kind: boolean
    meaning: whether the host may change or over-commit the memory of the virtual machine
    collect: 'ask the hypervisor''s administrator; Hyper-V: `Get-VMMemory`'
    feature: true
  nodes.saved_state:
    kind: boolean
    meaning: whether the virtual machine saves its state to disk, and starts from it, when it is moved or stopped
    collect: 'ask the hypervisor''s administrator; Hyper-V: `Get-VM` (AutomaticStopAction)'
  nodes.host_clustering:
    kind: boolean
    meaning: whether the hosts restart or move the virtual machine by themselves
    collect: ask the hypervisor's administrator
  nodes.host_migration_supported:
    kind: boolean
    meaning: whether the hypervisor's maker supports moving virtual machines of this workload; `none` when they are not moved while they run
    collect: ask the hypervisor's maker
  nodes.host_other_applications:
    kind: boolean
    meaning: whether server applications, other than to manage it, run on the host itself
    collect: ask the hypervisor's administrator
  nodes.host_virtual_processors_percent:
    kind: integer
    meaning: virtual processors of all guests of the host, in per cent of its physical cores
    collect: ask the hypervisor's administrator
  nodes.virtual_processors:
    kind: integer
    meaning: the processors of the virtual machine
    collect: '`Get-CimInstance Win32_ComputerSystem` (NumberOfLogicalProcessors)'
  nodes.unified_messaging:
    kind: boolean
    meaning: whether the Unified Messaging role of Exchange is on the machine
    collect: 'Exchange Management Shell: `Get-ExchangeServer` (ServerRole)'
  nodes.data_storage:
    kind: name
    meaning: what the databases and logs of the workload lie on, as the machine sees it
    collect: ask the storage administrator
    values: [direct-attached, iscsi, fibre-channel, pass-through, fixed-virtual-disk, dynamic-virtual-disk, fixed-virtual-disk-on-smb-3, dynamic-virtual-disk-on-smb-3, network-attached, network-attached-as-block]
  nodes.azure_premium_storage:
    kind: boolean
    meaning: whether all database and log volumes of an Azure virtual machine lie on Premium Storage; `none` for a machine that is not in Azure
    collect: the Azure portal, disks of the virtual machine
  nodes.data_compressed:
    kind: boolean
    meaning: whether database or log files are compressed by NTFS
    collect: '`compact` in the folders of databases and logs'
    feature: true
  nodes.data_encrypted_by_efs:
    kind: boolean
    meaning: whether database or log files are encrypted by EFS
    collect: '`cipher` in the folders of databases and logs'
    feature: true
  nodes.data_deduplicated:
    kind: boolean
    meaning: whether Windows deduplicates volumes with live databases
    collect: '`Get-DedupVolume`'
    feature: true
  nodes.program_file_system:
    kind: name
    meaning: the file system that holds the product's program files
    collect: '`Get-Volume`'
    values: [ntfs, refs]
  nodes.storage_foundation:
    kind: boolean
    meaning: whether VERITAS Storage Foundation or Volume Manager is installed
    collect: the list of installed programs of the machine
  nodes.cluster_disks:
    kind: name
    meaning: the kind of the disks that the cluster moves
    collect: Disk Management, or `diskpart`, `list disk`
    values: [basic, dynamic]
  nodes.third_party_storage_software:
    kind: boolean
    meaning: whether another maker's backup, replication, mirroring or snapshot software works on the storage
    collect: the list of installed programs of the machine
  nodes.storage_drivers_signed:
    kind: boolean
    meaning: whether all drivers that this storage software installed are signed
    collect: '`driverquery /si`'
  nodes.storage_qualified:
    kind: boolean
    meaning: whether the block storage carries Microsoft's logo for Windows
    collect: look the storage up in the Windows Server Catalog
  nodes.third_party_cluster_parts:
    kind: boolean
    meaning: whether another maker's adapter teaming, storage or multipath driver, volume manager, antivirus, open-file agent or quota software runs on the machine
    collect: the lists of drivers and installed programs of the machine
  nodes.windows_management_framework_added:
    kind: boolean
    meaning: whether a Windows Management Framework was put over the PowerShell that came with Windows
    collect: '`$PSVersionTable.PSVersion`, compared with the release of Windows'
  nodes.credential_guard:
    kind: boolean
    meaning: whether Credential Guard runs
    collect: '`Get-CimInstance -Namespace root\Microsoft\Windows\DeviceGuard Win32_DeviceGuard` (SecurityServicesRunning)'
    feature: true
  nodes.nutanix_aos_version:
    kind: version
    meaning: the version of Nutanix AOS under a virtual machine of AHV
    collect: '`ncli cluster version`'
  nodes.hypervisor_version:
    kind: version
    meaning: the hypervisor's version (7.0.3 for vSphere 7.0 Update 3, the year for Hyper-V)
    collect: '`vmware -l` on the host of the virtual machine'
  nodes.cloud:
    kind: name
    meaning: the cloud whose instance the machine is; `none` for a machine outside clouds
    collect: '`virt-what`, or `dmidecode -s system-manufacturer`'
    values: [openstack, aws, azure, google-cloud, alibaba-cloud, ibm-cloud, ibm-power-virtual-server, oracle-cloud, azure-vmware-solution, other]
  nodes.live_migration:
    kind: boolean
    meaning: whether the virtual machine may be migrated live while it is an active member
    collect: 'ask the administrator of the virtualisation (for VMware: DRS and vMotion)'
  nodes.listed_by_hypervisor_vendor:
    kind: boolean
    meaning: whether the hypervisor vendor's guide lists the guest's operating system with this version of the hypervisor
    collect: look the pair up in the guide; for Windows clusters on vSphere, Table 1 of KB 313472 (8.x) or KB 313230 (7.x)
  nodes.virtualisation_certified:
    kind: boolean
    meaning: whether the workload's vendor lists the virtualisation technology with this system as certified
    collect: look it up in the workload vendor's list of certified virtualisation technologies
  nodes.guest_listed:
    kind: boolean
    meaning: whether the operating system's vendor lists the pair of guest system and hypervisor
    collect: look the pair up in the hardware compatibility list of the operating system's vendor
  nodes.replicated_by_hypervisor:
    kind: boolean
    meaning: whether Hyper-V Replica copies the virtual machine
    collect: '`Get-VMReplication` on the host'
    feature: true
  nodes.failover_clustering_installed:
    kind: boolean
    meaning: whether Windows' own cluster feature is installed
    collect: '`Get-WindowsFeature | Export-Clixml`'
  nodes.only_mailbox_role:
    kind: boolean
    meaning: whether the Mailbox role is the only Exchange role on the machine
    collect: 'Exchange Management Shell: `Get-ExchangeServer` (ServerRole)'
  nodes.mounted_databases:
    kind: integer
    meaning: databases that the machine mounts, active and replaying copies together
    collect: 'Exchange Management Shell: `Get-MailboxDatabaseCopyStatus -Server NAME`'
  nodes.workload_build:
    kind: version
    meaning: the build of the product's files on the machine
    collect: '`ExSetup.exe` file version'
  nodes.workload_release:
    kind: name
    meaning: the release of the product on the machine
    collect: 'Exchange Management Shell: `Get-ExchangeServer | Export-Clixml` (AdminDisplayVersion)'
    families:
      exchange-server: ['5.5', '2000', '2003', '2007', '2010', '2013', '2016', '2019', subscription-edition]
      sql-server: [sql-server-2005, sql-server-2008, sql-server-2008-r2, sql-server-2012, sql-server-2014, sql-server-2016, sql-server-2017, sql-server-2019, sql-server-2022, sql-server-2025]
      oracle-database: [oracle-database-10.2, oracle-database-11.1, oracle-database-11.2, oracle-database-12.1, oracle-database-12.2, oracle-database-18c, oracle-database-19c, oracle-database-21c, oracle-database-26ai]
      postgresql: [postgresql-9.3, postgresql-9.4, postgresql-9.5, postgresql-9.6, postgresql-10, postgresql-11, postgresql-12, postgresql-13, postgresql-14, postgresql-15, postgresql-16, postgresql-17, postgresql-18]
      mariadb: [mariadb-10.4, mariadb-10.5, mariadb-10.6, mariadb-10.11, mariadb-11.4, mariadb-11.8, mariadb-12.3]
      mysql: [mysql-5.6, mysql-5.7, mysql-8.0, mysql-8.4, mysql-9.7]
      sap-hana: [sap-hana-1.0, sap-hana-2.0]
  nodes.workload_drive:
    kind: text
    meaning: the drive letter that holds the product's program files
    collect: '`Get-CimInstance Win32_Service` (PathName of an Exchange service)'
  nodes.workload_on_shared_drive:
    kind: boolean
    meaning: whether the product's program files lie on a disk of the cluster
    collect: compare the drive letter with the disks of the cluster
  nodes.fqdn_is_proxy_domain:
    kind: boolean
    meaning: whether the machine's full name equals the SMTP domain of a recipient policy
    collect: compare the machine's full name with the recipient policies
  nodes.front_end_server:
    kind: boolean
    meaning: whether the machine is configured as a front-end server
    collect: Exchange System Manager, server properties, General
  nodes.multipath_software:
    kind: text
    meaning: the multipath software and device specific module, with versions; `none` for a single path
    collect: the validation report's inventory, or `mpclaim -v`
  nodes.hba:
    kind: text
    meaning: the host bus adapters towards the cluster's storage, with driver and firmware versions
    collect: the validation report's inventory
  nodes.dotnet:
    kind: version
    meaning: the .NET Framework version
    collect: registry value NET Framework Setup\NDP\v4\Full, Release
    feature: true
  nodes.dotnet_461_hotfix:
    kind: boolean
    meaning: whether the hotfix that Exchange needs with .NET Framework 4.6.1 is installed
    collect: '`Get-HotFix`, compared with the Exchange team''s announcement of June 2016'
  nodes.fencing_device:
    kind: boolean
    meaning: whether a configured fencing device can fence the machine
    collect: '`stonith_admin --list NODE`; with cman, `/etc/cluster/cluster.conf`'
  nodes.corosync_version:
    kind: version
    meaning: the version and release of the corosync package
    collect: '`rpm -q corosync`'
  nodes.cman_version:
    kind: version
    meaning: the version and release of the cman package
    collect: '`rpm -q cman`'
  nodes.qdevice_version:
    kind: version
    meaning: the version and release of the corosync-qdevice package
    collect: '`rpm -q corosync-qdevice`'
  nodes.address_by_dhcp:
    kind: boolean
    meaning: whether corosync's network interface gets its address by DHCP
    collect: '`nmcli -f ipv4.method connection show NAME`, or BOOTPROTO in the interface''s configuration'
  nodes.third_party_live_patch:
    kind: boolean
    meaning: whether a live patch is loaded that the operating system's vendor did not ship
    collect: '`ls /sys/kernel/livepatch`, compared with `rpm -qa ''kpatch-patch*'' ''kernel-livepatch*''`'
  nodes.watchdog:
    kind: name
    meaning: the watchdog that SBD uses on the machine
    collect: '`sbd query-watchdog`, or `lsmod`'
    values: [hardware, softdog]
  nodes.kernel_module_support:
    kind: name
    meaning: the weakest support flag among the loaded kernel modules
    collect: '`modinfo -F supported MODULE` for each module of `lsmod`; `yes` is `supported`, empty is `not-set`'
    values: [supported, external, not-set]
  nodes.cluster_stack_version:
    kind: version
    meaning: the version of the cluster software on the machine
    collect: '`rpm -q pacemaker` or `dpkg -s pacemaker`'
  contracts.party:
    kind: name
    meaning: who the support relationship is with
    collect: ask the customer
    values: [support-provider, cluster-vendor, hardware-vendor, storage-vendor, hypervisor-vendor]
  contracts.premier:
    kind: boolean
    meaning: whether the support contract is of Premier level
    collect: ask the customer
  contracts.until:
    kind: date
    meaning: the day the contract ends
    collect: ask the customer
  changes.change:
    kind: name
    meaning: what was changed
    collect: ask the administrator, or the change record
    values: [server-replaced, cpu-changed, memory-changed, network-adapter-changed, network-adapter-driver-updated, bios-changed, other-peripherals-changed, os-update-touching-storage, os-update-not-touching-storage, application-without-kernel-drivers, kernel-drivers-changed, node-added, node-removed, quorum-changed, storage-array-changed, raid-unit-added, storage-firmware-updated, disk-added, switch-replaced, switch-port-count-changed, switch-firmware-updated, switch-zoning-changed, hba-replaced, hba-added-or-updated, multipath-introduced-or-removed, path-or-dsm-changed, inter-node-network-changed, replication-software-minor, replication-software-major, network-firmware-or-hardware-changed, restored-from-backup, other]
  changes.made_on:
    kind: date
    meaning: the day of the change
    collect: ask the administrator, or the change record
  changes.validated_by:
    kind: name
    meaning: the strongest validation run made after the change; `none` when none was made
    collect: reports in `%SystemRoot%\Cluster\Reports`
    values: [full-run, run-without-storage, run-on-one-lun]
  components.kind:
    kind: name
    meaning: what the part is
    collect: take stock of the parts
    values: [server, storage-array, host-bus-adapter, network-adapter, switch, multipath-software, driver, agent, other]
  components.vendor:
    kind: text
    meaning: who made the part, as its maker or the system writes it
    collect: 'the part''s own report: `Get-CimInstance`, `dmidecode`, `multipath -ll`, the array''s console'
  components.model:
    kind: text
    meaning: the model of the part, as its maker or the system writes it
    collect: the part's own report, as for its vendor
  components.firmware:
    kind: version
    meaning: the version of the part's firmware, or of software its own version
    collect: the part's own report, as for its vendor
  components.driver:
    kind: version
    meaning: the version of the driver in use for the part
    collect: '`driverquery /v`, `modinfo`, or the properties of the device'
