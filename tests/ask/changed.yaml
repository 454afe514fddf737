# Questions whose status differs from that of the released version, each with the deciding clause, which is among the first three shown.
"Can I add a QDevice to a 3-node Proxmox cluster?": pve-cluster-manager.qdevice
"Can I mix Proxmox VE versions in one cluster?": pve-cluster-manager.same-version
"Patroni in synchronous mode with two data nodes?": patroni-replication.synchronous-mode
# Exchange's pages say "can't", name a maximum, or make it a condition of support.
"Exchange SE DAG with the witness on a member": exchange-manage-dags.witness-is-no-member
"Was an Exchange 2003 active/active cluster with 4 nodes on Windows Server 2003 Enterprise supported in June 2009?": aa996872.active-active-has-two-nodes
"Can the witness of my Exchange SE DAG be a member of the same DAG rather than another DAG?": exchange-manage-dags.witness-is-no-member
"May one of the members of an Exchange SE DAG also be the witness server of that DAG?": exchange-manage-dags.witness-is-no-member
"Can a node of our Exchange SE DAG host the file share witness?": exchange-manage-dags.witness-is-no-member
"Our two Exchange SE servers form a DAG. Can one of them be the witness too?": exchange-manage-dags.witness-is-no-member
"Can the witness server of an Exchange SE DAG be part of the DAG?": exchange-manage-dags.witness-is-no-member
"Exchange SE on vSphere 8 with a 4:1 vCPU ratio": exchange-virtualization.processor-ratio
"Could one of the DAG members double as the witness server? Exchange SE": exchange-manage-dags.witness-is-no-member
"Is Quick Migration allowed for Exchange SE on Hyper-V?": exchange-virtualization.cold-boot
"Exchange SE in Azure on Standard SSD to cut costs": exchange-virtualization.azure-premium-storage
"Can the file share witness sit on one of the two Exchange DAG members?": exchange-manage-dags.witness-is-no-member
"Exchange SE DAG, witness server is a DAG member, WS2022": exchange-manage-dags.witness-is-no-member
"Exchange SE in Azure without premium storage, Windows Server 2022": exchange-virtualization.azure-premium-storage
"Exchange SE and Exchange 2019 in one DAG, Windows Server 2022": exchange-upgrading-blog.dag-while-upgraded
"Exchange SE with 512 GB RAM": exchange-requirements.memory
"Exchange SE with 384 GB of RAM": exchange-requirements.memory
"Was Exchange 2013 Standard with 8 mounted databases supported in June 2019?": exchange-2013-editions.mounted-databases
"Exchange SE with TLS 1.3 on Windows Server 2019": exchange-2019-cu15.tls
"Can an Exchange SE database grow to 18 TB?": exchange-storage.files
"How about 7 databases on Exchange SE Standard?": exchange-editions.mounted-databases
"Exchange SE DAG with 18 members on WS2022": exchange-manage-dags.sixteen-members
"Exchange SE Standard edition with 8 databases on Windows Server 2022": exchange-editions.mounted-databases
"Exchange SE DAG, 17 database copies, Windows Server 2022": exchange-database-copies.sixteen-copies
"Exchange Server SE Standard with 6 mailbox databases, WS2022": exchange-editions.mounted-databases
# Others.
"Can I call my Exchange SE DAG EXCHANGE-DAG-EUROPE-01?": exchange-manage-dags.name
"Can the Hyper-V host of my Exchange SE VM also be a domain controller?": exchange-virtualization.host-for-guests-only
"Our ESXi host has 32 physical cores and 96 vCPUs assigned, including Exchange SE. Supported?": exchange-virtualization.processor-ratio
"DHCP server cluster in Azure, Server 2022": azure-virtual-machines.no-dhcp-server
"RHEL 9 cluster on vSphere 8 with pRDMs on an LSI Logic controller?": kb326919.controller
"Does VMware support six RHEL 9 cluster nodes with shared disks on vSphere 8?": kb326919.in-short
"iSCSI and management traffic on the same NIC, Server 2022 cluster": clustering-requirements.dedicated-iscsi
"Home folders on a Scale-Out File Server 2022": scale-out-file-server.for-application-data
"Server 2022 cluster on vSphere 8 with 12 nodes and physical RDMs": kb313472.nodes
"Can I use a single NIC for iSCSI on a Server 2022 cluster with everything else?": clustering-requirements.dedicated-iscsi
"Windows Server 2022 cluster with iSCSI and management traffic on the same NIC": clustering-requirements.dedicated-iscsi
"Can I resize a volume during a rolling upgrade of a cluster from Windows Server 2019 to 2022?": cluster-rolling-upgrade.end-soon
"Windows Server 2022 cluster with disk only quorum": quorum-modes.modes
"Home folders on SOFS 2022": scale-out-file-server.for-application-data
"Windows Server 2022 cluster with 6 nodes and physical RDMs on vSphere 8": kb313472.nodes
"SQL Server 2022 FCI with 8 nodes and clustered VMDKs on vSphere 8": kb313472.nodes
"Windows XP VM on Hyper-V 2022": windows-guests-on-hyper-v.clients
"Scale-Out File Server stretched over two sites with Storage Replica, Windows Server 2022": storage-replica-faq.no-stretched-scale-out
"eight nodes with shared disks on vSphere 8.0 U3, Windows Server 2022 failover cluster": wsfc-across-hosts.five-nodes
# No clause fails: the page only advises against it. The released version lowered the level.
"File share witness on one of the cluster nodes, Server 2022": null
"file share witness on a VM in the same cluster, Hyper-V 2022": null
"Hyper-V 2022 cluster, witness VM hosted on the cluster itself": null
"Can the file share witness be a VM on the same Hyper-V 2019 cluster?": null
"Can I store Hyper-V VMs on a general use file server cluster on Windows Server 2022?": null
"Our only file server is a VM on the Windows Server 2019 Hyper-V cluster. Can it host that cluster's witness share?": null

"S2D on Server 2022 with SATA SSDs behind a RAID controller in pass-through mode": storage-spaces-direct.no-raid-or-san
"Rolling upgrade of a guest cluster with shared VHDX from Windows Server 2016 to 2019": cluster-rolling-upgrade.no-shared-virtual-disks
"S2D 2022 in VMs with 4 nodes": storage-spaces-direct-in-guests.two-or-three-nodes
"S2D in VMs, 4 nodes, Windows Server 2022 Datacenter": storage-spaces-direct-in-guests.two-or-three-nodes
"S2D campus cluster on Windows Server 2025 with three racks": campus-clusters.prerequisites
"We have Windows Server 2025 S2D and three server rooms. Can we build a campus cluster with two nodes in each?": campus-clusters.prerequisites
"Exchange SE on Windows Server 2019 on Hyper-V 2012 R2": windows-guests-on-hyper-v.hosts-past-paid-updates
"Our security policy forbids any internet access from the Windows Server 2022 cluster nodes. Could we still use a cloud witness?": quorum-witness.https
"S2D 2022 with a disk witness": cluster-quorum.no-disk-witness-with-storage-spaces-direct
"Windows Server 2022 S2D cluster with disk witness": cluster-quorum.no-disk-witness-with-storage-spaces-direct
"TICKET 4711: srv-sql01/02, W2K12R2, SQL2014 SP3, AG hängt": microsoft-lifecycle-data.windows
"We get no vCenter account, so we use physical RHEL 8 servers. Can we fence with fence_sbd?": article-2800691.releases
"We moved our InnoDB Cluster to MySQL 8.4 last year. Is that version still covered by Oracle?": endoflife-mysql.within-life-cycle
"SQL 2019 AG with different CU levels": availability-groups-upgrades.one-build
"Two SQL 2022 availability groups with the same name on one cluster": availability-groups-prerequisites.names-and-endpoints
"SQL 2022 AG without a mirroring endpoint": availability-groups-prerequisites.names-and-endpoints
"SQL Server 2022 Enterprise with 9 secondaries": availability-groups-prerequisites.nine-replicas
"SQL 2022 EE: 3 sync replicas plus seven async replicas?": availability-groups-prerequisites.nine-replicas
"SQL 2022 AG with 10 replicas, Enterprise, Windows Server 2022": availability-groups-prerequisites.nine-replicas
"sql server 2019 on centos 7": sql-linux-installation.platforms
"Multi-SID ASCS cluster with 8 SIDs on SLES for SAP 15 SP6 in Azure": azure-sap-scenarios.multi-sid
"SQL Server 2022 Pacemaker cluster with 18 nodes on RHEL 9": sql-linux-pacemaker-basics.sixteen-nodes
"Can all three VMs of a SQL Server 2022 Pacemaker AG on RHEL 9 share one physical host?": sql-linux-pacemaker-basics.different-hosts
"May two Pacemaker nodes of a SQL Server 2022 FCI on RHEL 9 be guests of the same hypervisor host?": sql-linux-pacemaker-basics.different-hosts
"SQL Server 2022 on Windows Server 2022, no domain controller, FCI": kb327518.no-domain-controllers
# No clause decides: the distribution is not named. The released version took Windows Server 2022 for the guest.
"Can I run Linux VMs on Hyper-V 2022?": null
# The level follows the document's wording.
"RHEL 9 cluster with the SBD device on an LVM volume": article-2800691.plain-disk
"Can the SBD disk be a logical volume on RHEL 8?": article-2800691.plain-disk
"Is an LVM logical volume acceptable as the SBD device on RHEL 9?": article-2800691.plain-disk
"Can I put the SBD device in a volume group on RHEL 8.10?": article-2800691.plain-disk
"Can the SBD LUN on RHEL 9 also hold a filesystem?": article-2800691.plain-disk
"RHEL 9 cluster with 9 links": article-3071021.at-most-eight-links
# No clause decides: the guide only advises against it.
"RHEL 9 cluster with the qdevice running on one of the cluster nodes": null
"Can qnetd run on one of the cluster nodes? RHEL 9": null
# The article has exceptions that could not be read.
"Can I leapp my RHEL 8 cluster nodes to RHEL 9 one at a time?": article-2059253.no-upgrade-in-place
"rolling upgrade of a RHEL 8 cluster to RHEL 9 node by node": article-2059253.same-major-release
# Microsoft says "should", or lists it among its recommendations.
"Can two Windows Server 2022 clusters share one LUN?": clustering-requirements.one-cluster-a-device
"Present the same LUN to two Hyper-V clusters on Server 2022": clustering-requirements.one-cluster-a-device
"Can I present the same LUN to two Windows Server 2022 clusters?": clustering-requirements.one-cluster-a-device
"Server 2022 cluster: Cluster-Aware Updating, and WSUS also installs updates automatically": cluster-aware-updating.no-other-updates
"We use the witness disk for application data too. Windows Server 2025 failover cluster. Supported?": quorum-witness.disk
"Windows Server 2022 failover cluster, can the quorum disk also hold SQL Server database files?": quorum-witness.disk
"Windows Server 2022 cluster, use the data disk as disk witness?": quorum-witness.disk
"Is it OK to share the witness LUN with application data? Windows Server 2022 WSFC": quorum-witness.disk
"Windows Server 2025 Hyper-V cluster, VMs and quorum on the same LUN": null  # decided by quorum-witness.disk, which is not among the first three
# A closed list of what is supported, or "does not work".
"fence_kdump with SBD on SLES 15 SP7": doc-sleha-fencing.kdump
"Hyper-V 2022 with VMs on an NFS share": storage-architectures.protocols
"Can I cluster a domain-based DFS namespace on Windows Server 2022?": dfs-namespaces.stand-alone
# SUSE says "must not", with no word about support.
"Cost-optimized SAP HANA cluster with logreplay_readaccess on SLES 15 SP7": sap-ha-support.cost-optimised-limits
"Cost-optimized SAP HANA cluster with a read-enabled secondary on SLES 15 SP7": sap-ha-support.cost-optimised-limits
# SUSE's guides name a maximum of the product.
"SLES 15 SP7 cluster with 4 SBD devices": doc-sleha-sbd.at-most-three-disks
"SLES 15 SP7 pacemaker cluster with 40 nodes": sle-ha-15-requirements.at-most-32-nodes
"forty members on SLES 15 SP7?": sle-ha-15-requirements.at-most-32-nodes
# A maximum, "doesn't work", and the update from which on a system is supported.
"SQL 2022 clusterless AG with 5 synchronous replicas on RHEL 9": sql-linux-groups-overview.synchronous-replicas
"Two-node Pacemaker cluster for a SQL Server 2022 availability group on RHEL 9": sql-linux-groups-overview.third-server
"Oracle 19.3 RAC on Oracle Linux 9": oracle-grid-19c.update-for-9
"Oracle 19.10 RAC on RHEL 9": oracle-grid-19c.update-for-9
"Oracle 19c RU 12 RAC on RHEL 9": oracle-grid-19c.system
"Oracle RAC 21.3 on Windows Server 2022": oracle-grid-19c.system
# A condition of support, a list of scenarios that are not supported, and a feature of a later release.
"RHEL 9 cluster, two rings on the same subnet": article-3071021.links-on-different-networks
"2 links same subnet knet rhel9": article-3071021.links-on-different-networks
"SAP HANA with LifeKeeper on RHEL 9 in Azure": azure-sap-scenarios.cluster-software
"Windows Server 2019 cluster on vSphere 8 with clustered VMDKs on an NVMe controller": wsfc-clustered-vmdk.nvme-controller
# The product cannot work this way.
"RHEL 9 cluster with four SBD disks": pcs-manual.at-most-three-disks
"Exchange SE DAG: 2x Windows Server 2022 + 2x Windows Server 2025": exchange-plan-ha.same-windows
"Can I add a Windows Server 2025 node to my existing Exchange SE DAG which runs on Server 2019?": exchange-plan-ha.same-windows
"Dürfen die Mitglieder einer Exchange SE DAG unterschiedliche Windows-Versionen haben?": exchange-plan-ha.same-windows
"Can DAG members run different operating system versions?": exchange-plan-ha.same-windows
# Red Hat excludes third-party software itself, and goes on supporting the cluster.
"Is DRBD supported in a RHEL 9 cluster?": production-scope-of-coverage.help-beside-third-party-software
# Only RTM is supported alongside older releases, and CU1 is out.
"Can Exchange SE coexist with Exchange 2016?": exchange-upgrading-blog.coexistence-from-cu1
"Can Exchange 2019 CU15 and Exchange SE coexist in the same organization?": exchange-upgrading-blog.coexistence-from-cu1
# The known part of Broadcom's document is silent on SMB shares. A file with the same facts got no verdict either.
"SQL Server 2022 FCI on vSphere 8 with an SMB share": null
# The paid updates of these hosts have ended too.
"Windows Server 2019 guest on Hyper-V 2012 R2": windows-guests-on-hyper-v.hosts-past-paid-updates
# A separate sentence counts as it would after a comma, where these words withhold the yes.
"We moved from Unified Messaging to Teams. Is Exchange SE supported on Server 2022?": null
"We moved from plain RHEL to RHEL for SAP Solutions 9.4. Is our S/4HANA pacemaker cluster supported?": null
# The release on the other machine has ended.
"Can qnetd run on RHEL 7 for a RHEL 8 cluster?": null
"Our qnetd host runs RHEL 7 and the cluster is RHEL 8.10. Is that mix supported?": null
"log shipping from SQL 2014 to SQL 2019": null
