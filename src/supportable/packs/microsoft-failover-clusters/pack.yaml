pack: microsoft-failover-clusters
issuer: microsoft
subject: Windows Server failover clusters, for any application
revision: "2027-01-05.2"

# Best first.
tiers:
  - id: supported
    label: supported
    level: full
    why: The documents use this word for clusters that meet their requirements.
  - id: not-as-asked
    label: does not meet the guide's requirements; no document gives a support level
    level: limited
    basis: requirement
    why: A guide describes the required configuration without covering any other, so this pack does not say "unsupported".
  - id: not-supported
    label: not supported
    level: unsupported
    why: The documents use these words, or support only what meets the condition.

# The documents on Azure Local count from 2020-12-10, when Azure Stack HCI 20H2 came out ("Azure Stack HCI release information").
documents:
  - id: create-failover-cluster
    title: Create a failover cluster
    address: https://learn.microsoft.com/windows-server/failover-clustering/create-failover-cluster
    revision: "2025-01-15"
    published: "2019-06-06"
    current_on: "2025-01-15"
    retrieved: "2026-12-26"
    confidence: full
    note: >-
      The 2019 revision has the same requirements, except that no node may be a domain controller and that the nodes share its time zone;
      both were added in the 2025 revision.
  - id: failover-cluster-support-policy
    title: The Microsoft support policy for Windows Server failover clusters (KB 2775067)
    procedure: What Microsoft support may ask of a Windows Server failover cluster
    address: https://learn.microsoft.com/troubleshoot/windows-server/high-availability/microsoft-support-policy-failover-clusters
    revision: "2025-01-15"
    published: "2023-12-26"
    current_on: "2025-01-15"
    retrieved: "2026-12-18"
    confidence: full
    note: The 2023 revision names Windows Server 2012 and 2012 R2, the 2025 revision names 2016, 2019 and 2022, and neither names 2025.
  - id: cluster-rolling-upgrade
    title: Upgrade the OS of a Windows Server failover cluster by performing a cluster OS rolling upgrade
    address: https://learn.microsoft.com/windows-server/failover-clustering/cluster-operating-system-rolling-upgrade
    revision: "2025-03-19"
    published: "2025-03-19"
    retrieved: "2026-12-26"
    confidence: full
  - id: workgroup-cluster
    title: Create a workgroup cluster in Windows Server
    address: https://learn.microsoft.com/windows-server/failover-clustering/create-workgroup-cluster
    revision: "2024-07-16"
    published: "2024-01-29"
    current_on: "2024-07-16"
    retrieved: "2026-12-26"
    confidence: part
  - id: file-share-witness
    title: Configure a file share witness for Failover Clustering in Windows Server
    address: https://learn.microsoft.com/windows-server/failover-clustering/file-share-witness
    revision: "2025-01-28"
    published: "2018-04-13"
    current_on: "2025-01-28"
    retrieved: "2026-12-18"
    confidence: full
    note: >-
      Since 2018-04-13 the clustering team has said the same about shares on DFS ("Failover Cluster File Share Witness and DFS"), and has
      announced witnesses outside the domain for Windows Server 2019.
  - id: cluster-quorum
    title: Understand cluster and pool quorum on Azure Local and Windows Server clusters
    address: https://learn.microsoft.com/windows-server/storage/storage-spaces/quorum
    revision: "2024-02-22"
    published: "2024-02-22"
    retrieved: "2026-12-26"
    confidence: part
    note: The first revision, for Windows Server 2016, says the same and has no date.
  - id: storage-spaces-direct
    title: Storage Spaces Direct hardware requirements in Windows Server
    address: https://learn.microsoft.com/windows-server/storage/storage-spaces/storage-spaces-direct-hardware-requirements
    revision: "2025-05-12"
    published: "2025-05-12"
    retrieved: "2026-12-26"
    confidence: full
  - id: storage-spaces-direct-in-guests
    title: Using Storage Spaces Direct in a virtual machine
    address: https://learn.microsoft.com/windows-server/storage/storage-spaces/storage-spaces-direct-in-vm
    revision: "2024-11-25"
    published: "2024-11-25"
    retrieved: "2026-12-26"
    confidence: full
  - id: windows-server-editions
    title: Comparison of Windows Server editions
    address: https://learn.microsoft.com/windows-server/get-started/editions-comparison
    revision: "2025-05-01, for 2022 and 2025; the pages for 2016 (2017-01-03) and 2019"
    published: "2017-01-03"
    current_on: "2025-05-01"
    retrieved: "2026-12-18"
    confidence: full
    note: Each release has its own table, and the row on Storage Spaces Direct says the same in all four.
  - id: storage-architectures
    title: Failover Clustering Storage Architectures in Windows Server
    address: https://learn.microsoft.com/windows-server/failover-clustering/storage-architectures
    revision: "2025-11-17"
    published: "2025-11-17"
    retrieved: "2026-12-26"
    confidence: full
  - id: server-clusters-before-2008
    title: The Microsoft support policy for server clusters, the HCL and the Windows Server Catalog (KB 309395)
    address: https://support.microsoft.com/kb/309395
    revision: "9.2"
    published: "2008-08-08"
    retrieved: "2026-11-23"
    confidence: excerpt
    note: Only the beginning of the article was read.
  - id: failover-clusters-of-2008
    title: The Microsoft support policy for Windows Server 2008 or 2008 R2 failover clusters (KB 943984)
    address: https://support.microsoft.com/kb/943984
    revision: 1.5, and a later copy without a number
    published: "2007-11-09"
    retrieved: "2026-11-23"
    confidence: excerpt
    note: Revision 1.5 names Windows Server 2008 only; the later copy, which is undated, adds 2008 R2.
  - id: stretch-clusters
    title: Configure Stretch Cluster Replication using shared storage in Windows Server
    address: https://learn.microsoft.com/windows-server/storage/storage-replica/stretch-cluster-replication-using-shared-storage
    revision: "2025-04-16"
    published: "2025-04-16"
    retrieved: "2026-12-18"
    confidence: part
  - id: scale-out-file-server
    title: Scale-Out File Server for application data overview for Windows Server
    address: https://learn.microsoft.com/windows-server/failover-clustering/sofs-overview
    revision: "2025-02-06"
    published: "2025-02-06"
    retrieved: "2026-12-18"
    confidence: full
  - id: domain-controllers-as-nodes
    title: How to use Windows Server cluster nodes as domain controllers (KB 281662)
    address: https://learn.microsoft.com/troubleshoot/windows-server/high-availability/use-cluster-nodes-as-domain-controllers
    revision: "2023-12-26; 2020-09-08"
    published: "2020-09-08"
    current_on: "2023-12-26"
    retrieved: "2026-12-26"
    confidence: full
  - id: windows-guests-on-hyper-v
    title: Supported Windows guest operating systems for Hyper-V on Windows, Windows Server, and Azure Local
    address: https://learn.microsoft.com/windows-server/virtualization/hyper-v/supported-windows-guest-operating-systems-for-hyper-v-on-windows
    revision: "2025-04-30"
    published: "2025-04-30"
    retrieved: "2026-12-18"
    confidence: full
  - id: azure-local-requirements
    title: System requirements for Azure Local
    address: https://learn.microsoft.com/azure/azure-local/concepts/system-requirements-23h2
    revision: "2026-01-30; 2025-10-15"
    published: "2025-10-15"
    effective: {from: "2020-12-10"}
    current_on: "2026-01-30"
    retrieved: "2026-12-26"
    confidence: part
    note: The earlier revision allows 16 machines and no SAN; the later text is about disaggregated deployments, and allows 64 machines for them.
  - id: azure-virtual-machines
    title: Microsoft server software support for Microsoft Azure Virtual Machines (KB 2721672)
    address: https://learn.microsoft.com/troubleshoot/azure/virtual-machines/windows/server-software-support
    revision: "2023-04-03"
    published: "2023-04-03"
    retrieved: "2026-12-26"
    confidence: full
  - id: clustering-requirements
    title: Failover clustering hardware requirements and storage options
    address: https://learn.microsoft.com/windows-server/failover-clustering/clustering-requirements
    revision: "2025-07-18"
    published: "2025-07-18"
    retrieved: "2026-12-26"
    confidence: full
  - id: cluster-domain-migration
    title: Cross Domain Cluster Migration in Windows Server 2016/2019
    address: https://learn.microsoft.com/windows-server/failover-clustering/cluster-domain-migration
    revision: "2023-11-02"
    published: "2023-11-02"
    retrieved: "2026-12-24"
    confidence: full
  - id: cluster-shared-volumes
    title: Cluster Shared Volumes overview
    address: https://learn.microsoft.com/windows-server/failover-clustering/failover-cluster-csvs
    revision: "2025-07-08"
    published: "2025-07-08"
    retrieved: "2026-12-25"
    confidence: part
  - id: bitlocker-in-clusters
    title: Use BitLocker with Cluster Shared Volumes
    address: https://learn.microsoft.com/windows-server/failover-clustering/bitlocker-on-csv-in-ws-2022
    revision: "2021-10-21"
    published: "2021-10-21"
    retrieved: "2026-12-25"
    confidence: part
  - id: quorum-witness
    title: Deploy a quorum witness for a failover cluster in Windows Server
    address: https://learn.microsoft.com/windows-server/failover-clustering/deploy-quorum-witness
    revision: "2025-06-16"
    published: "2025-06-16"
    retrieved: "2026-12-26"
    confidence: part
    note: Together with "What is a failover cluster quorum witness" it replaces "Configure and manage quorum" and "Deploy a Cloud Witness" (2021-10-20). The first said "must" about a share on a separate site; this page says "should".
  - id: new-in-failover-clustering
    title: What's new in Failover Clustering
    address: https://learn.microsoft.com/windows-server/failover-clustering/whats-new-in-failover-clustering
    revision: "2018-10-18"
    published: "2018-10-18"
    retrieved: "2026-12-25"
    confidence: part
  - id: drive-symmetry
    title: Drive symmetry considerations for Storage Spaces Direct in Windows Server
    address: https://learn.microsoft.com/windows-server/storage/storage-spaces/drive-symmetry-considerations
    revision: "2025-02-10"
    published: "2025-02-10"
    retrieved: "2026-12-25"
    confidence: full
  - id: pool-resiliency
    title: Fault tolerance and storage efficiency on Azure Local and Windows Server clusters
    address: https://learn.microsoft.com/windows-server/storage/storage-spaces/fault-tolerance
    revision: "2023-04-17"
    published: "2023-04-17"
    retrieved: "2026-12-25"
    confidence: full
  - id: nested-resiliency
    title: Nested resiliency for Storage Spaces Direct
    address: https://learn.microsoft.com/windows-server/storage/storage-spaces/nested-resiliency
    revision: "2024-11-25"
    published: "2024-11-25"
    retrieved: "2026-12-25"
    confidence: part
  - id: deduplication
    title: Data Deduplication interoperability in Windows Server
    address: https://learn.microsoft.com/windows-server/storage/data-deduplication/interop
    revision: "2025-06-30"
    published: "2025-06-30"
    retrieved: "2026-12-25"
    confidence: full
  - id: storage-replica
    title: Storage Replica Overview
    address: https://learn.microsoft.com/windows-server/storage/storage-replica/storage-replica-overview
    revision: "2025-08-22"
    published: "2025-08-22"
    retrieved: "2026-12-25"
    confidence: part
  - id: storage-replica-faq
    title: Storage Replica FAQ
    address: https://learn.microsoft.com/windows-server/storage/storage-replica/storage-replica-frequently-asked-questions
    revision: "2020-04-15"
    published: "2020-04-15"
    retrieved: "2026-12-25"
    confidence: part
  - id: cluster-topologies
    title: Failover Clustering topologies in Windows Server
    address: https://learn.microsoft.com/windows-server/failover-clustering/topologies
    revision: "2026-02-24"
    published: "2026-02-24"
    retrieved: "2026-12-25"
    confidence: full
  - id: windows-upgrade-paths
    title: Plan Your Windows Server Upgrade Path
    address: https://learn.microsoft.com/windows-server/get-started/install-upgrade-migrate
    revision: "2026-04-14"
    published: "2026-04-14"
    retrieved: "2026-12-25"
    confidence: full
  - id: hyper-v-limits
    title: Hyper-V Maximum Scale Limits in Windows Server
    address: https://learn.microsoft.com/windows-server/virtualization/hyper-v/maximum-scale-limits
    revision: "2025-10-17"
    published: "2025-10-17"
    retrieved: "2026-12-25"
    confidence: full
  - id: hyper-v-features
    title: Hyper-V Features and Terminology Overview
    address: https://learn.microsoft.com/windows-server/virtualization/hyper-v/features-terminology
    revision: "2025-08-06"
    published: "2025-08-06"
    retrieved: "2026-12-25"
    confidence: part
  - id: hyper-v-replica
    title: Hyper-V Replica overview
    address: https://learn.microsoft.com/windows-server/virtualization/hyper-v/replication-overview
    revision: "2025-11-10"
    published: "2025-11-10"
    retrieved: "2026-12-25"
    confidence: full
  - id: hyper-v-processors
    title: Processor compatibility for Hyper-V virtual machines
    address: https://learn.microsoft.com/windows-server/virtualization/hyper-v/processor-compatibility-mode
    revision: "2025-08-06"
    published: "2025-08-06"
    retrieved: "2026-12-25"
    confidence: full
  - id: hyper-v-gpus
    title: Partition and share GPUs with virtual machines on Hyper-V
    address: https://learn.microsoft.com/windows-server/virtualization/hyper-v/gpu-partitioning
    revision: "2025-07-18"
    published: "2025-07-18"
    retrieved: "2026-12-25"
    confidence: full
  - id: hyper-v-clustered-gpus
    title: Use GPUs with Discrete Device Assignment in clustered VMs
    address: https://learn.microsoft.com/windows-server/virtualization/hyper-v/deploy/use-gpu-with-clustered-vm
    revision: "2025-06-23"
    published: "2025-06-23"
    retrieved: "2026-12-26"
    confidence: full
  - id: nested-virtualization
    title: What is Nested Virtualization for Hyper-V?
    address: https://learn.microsoft.com/windows-server/virtualization/hyper-v/nested-virtualization
    revision: "2025-06-10"
    published: "2025-06-10"
    retrieved: "2026-12-26"
    confidence: full
  - id: vhd-sets
    title: Create Hyper-V VHD Set files
    address: https://learn.microsoft.com/windows-server/virtualization/hyper-v/manage/create-vhdset-file
    revision: "2017-01-26"
    published: "2017-01-26"
    retrieved: "2026-12-25"
    confidence: full
  - id: virtual-disk-sharing
    title: Virtual Hard Disk Sharing Overview
    address: https://docs.microsoft.com/en-us/previous-versions/windows/it-pro/windows-server-2012-R2-and-2012/dn281956%28v%3dws.11%29
    revision: "undated copy, for Windows Server 2012 R2"
    final: true
    retrieved: "2026-12-25"
    confidence: excerpt
  - id: azure-shared-disks
    title: Share an Azure managed disk across VMs
    address: https://learn.microsoft.com/azure/virtual-machines/disks-shared
    revision: "2026-10-13"
    published: "2026-10-13"
    retrieved: "2026-12-25"
    confidence: part
  - id: azure-vmware-clusters
    title: Configure Windows Server Failover Cluster on Azure VMware Solution vSAN
    address: https://learn.microsoft.com/azure/azure-vmware/configure-windows-server-failover-cluster
    revision: "2026-05-14"
    published: "2026-05-14"
    retrieved: "2026-12-26"
    confidence: full
  - id: windows-conversion
    title: Feature update and conversion options for Windows Server
    address: https://learn.microsoft.com/windows-server/get-started/upgrade-conversion-options
    pinned: https://github.com/MicrosoftDocs/windowsserverdocs/blob/09df823d5ba621c59898d4da9bb3f15ebfb43d4d/WindowsServerDocs/get-started/upgrade-conversion-options.md
    revision: "2024-09-30"
    published: "2024-09-30"
    retrieved: "2026-12-28"
    confidence: full
  - id: azure-local-releases
    title: Azure Local release information
    address: https://learn.microsoft.com/azure/azure-local/release-information-23h2
    revision: "2026-03-06, with the note on 23H2 of 2026-03-17; 2025-10-22"
    published: "2025-10-22"
    effective: {from: "2020-12-10"}
    current_on: "2026-03-17"
    retrieved: "2026-12-25"
    confidence: part
  - id: azure-local-directory
    title: Prepare Active Directory for Azure Local
    address: https://learn.microsoft.com/azure/azure-local/deploy/deployment-prep-active-directory
    revision: "2024-10-15"
    published: "2024-10-15"
    effective: {from: "2020-12-10"}
    retrieved: "2026-12-26"
    confidence: full
  - id: azure-local-stretched
    title: Stretched clusters overview (Azure Local)
    address: https://learn.microsoft.com/azure/azure-local/concepts/stretched-clusters
    revision: "2024-12-10"
    published: "2024-12-10"
    effective: {from: "2020-12-10"}
    retrieved: "2026-12-25"
    confidence: full
  - id: cluster-aware-updating
    title: Cluster-Aware Updating requirements and best practices
    address: https://learn.microsoft.com/windows-server/failover-clustering/cluster-aware-updating-requirements
    revision: "2021-10-21"
    published: "2021-10-21"
    retrieved: "2026-12-25"
    confidence: part
  - id: dhcp-failover
    title: DHCP failover in Windows Server
    address: https://learn.microsoft.com/windows-server/networking/technologies/dhcp/dhcp-failover
    revision: "2025-03-11"
    published: "2025-03-11"
    retrieved: "2026-12-25"
    confidence: part
  - id: cluster-migration-paths
    title: Migration Paths for Migrating to a Failover Cluster Running Windows Server 2012 R2
    address: https://technet.microsoft.com/library/2dcf89c3-ba0a-4480-b3a0-149ebb0171c8
    revision: "undated copy"
    retrieved: "2026-12-25"
    confidence: part
    note: Read in the source of the page; the address is derived from its asset id.
  - id: azure-local-comparison
    title: Compare Azure Local to Windows Server
    address: https://learn.microsoft.com/azure/azure-local/concepts/compare-windows-server
    revision: "2025-04-08"
    published: "2025-04-08"
    effective: {from: "2020-12-10"}
    retrieved: "2026-12-26"
    confidence: full
  - id: campus-clusters
    title: Create a Storage Spaces Direct Campus Cluster
    address: https://learn.microsoft.com/windows-server/failover-clustering/create-storage-spaces-direct-campus-cluster
    revision: "2026-05-29"
    published: "2026-05-29"
    retrieved: "2026-12-25"
    confidence: full
  - id: azure-local-host-network
    title: Host network requirements for Azure Local
    address: https://learn.microsoft.com/azure/azure-local/concepts/host-network-requirements
    revision: "2025-08-07"
    published: "2025-08-07"
    effective: {from: "2020-12-10"}
    retrieved: "2026-12-25"
    confidence: part
  - id: azure-local-network-design
    title: Network considerations for cloud deployments of Azure Local
    address: https://learn.microsoft.com/azure/azure-local/plan/cloud-deployment-network-considerations
    revision: "2026-06-10"
    published: "2026-06-10"
    effective: {from: "2020-12-10"}
    retrieved: "2026-12-25"
    confidence: part
    note: Microsoft's reference architecture, seen in an excerpt, also has four switchless machines; so the rule is undecided for four.
  - id: azure-local-faq
    title: Azure Local FAQ
    address: https://learn.microsoft.com/azure/azure-local/faq
    revision: "2025-04-08"
    published: "2025-04-08"
    effective: {from: "2020-12-10"}
    retrieved: "2026-12-25"
    confidence: full
  - id: azure-local-racks
    title: Azure Local rack aware clustering overview
    address: https://learn.microsoft.com/azure/azure-local/concepts/rack-aware-cluster-overview
    revision: "2025-10-15"
    published: "2025-10-15"
    effective: {from: "2020-12-10"}
    retrieved: "2026-12-25"
    confidence: full
  - id: pool-volumes
    title: Plan volumes on Azure Local and Windows Server clusters
    address: https://learn.microsoft.com/windows-server/storage/storage-spaces/plan-volumes
    revision: "2026-03-09"
    published: "2026-03-09"
    retrieved: "2026-12-25"
    confidence: part
  - id: pool-scaling-in
    title: Removing servers in Storage Spaces Direct
    address: https://learn.microsoft.com/windows-server/storage/storage-spaces/remove-servers
    revision: "2017-02-05"
    published: "2017-02-05"
    retrieved: "2026-12-25"
    confidence: full
  - id: quorum-modes
    title: What is a failover cluster quorum witness in Windows Server?
    address: https://learn.microsoft.com/windows-server/failover-clustering/what-is-quorum-witness
    revision: "2025-03-28"
    published: "2025-03-28"
    retrieved: "2026-12-26"
    confidence: part
  - id: hyper-v-networks
    title: Network recommendations for a Hyper-V cluster
    address: https://learn.microsoft.com/windows-server/virtualization/hyper-v/failover-cluster-network-recommendations
    revision: "2025-10-27"
    published: "2025-10-27"
    retrieved: "2026-12-25"
    confidence: part
  - id: hyper-v-requirements
    title: System Requirements for Hyper-V on Windows and Windows Server
    address: https://learn.microsoft.com/windows-server/virtualization/hyper-v/host-hardware-requirements
    revision: "2025-06-26"
    published: "2025-06-26"
    retrieved: "2026-12-25"
    confidence: full
  - id: hyper-v-versions
    title: Upgrade virtual machine version in Hyper-V on Windows or Windows Server
    address: https://learn.microsoft.com/windows-server/virtualization/hyper-v/deploy/upgrade-virtual-machine-version-in-hyper-v-on-windows-or-windows-server
    revision: "2025-06-30"
    published: "2025-06-30"
    retrieved: "2026-12-25"
    confidence: full
  - id: hyper-v-devices
    title: Deploy devices by using Discrete Device Assignment
    address: https://learn.microsoft.com/windows-server/virtualization/hyper-v/plan/plan-for-deploying-devices-using-discrete-device-assignment
    revision: "2025-02-19"
    published: "2025-02-19"
    retrieved: "2026-12-25"
    confidence: full
  - id: virtual-domain-controllers
    title: Virtualizing domain controllers with Hyper-V
    address: https://learn.microsoft.com/windows-server/identity/ad-ds/get-started/virtual-dc/virtualized-domain-controllers-hyper-v
    revision: "2024-03-07"
    published: "2024-03-07"
    retrieved: "2026-12-25"
    confidence: part
  - id: cluster-validation
    title: Validate hardware for a failover cluster
    address: https://learn.microsoft.com/troubleshoot/windows-server/high-availability/validate-hardware-failover-cluster
    revision: "2024-10-25"
    published: "2024-10-25"
    retrieved: "2026-12-26"
    confidence: part
    note: It names Windows Server 2012 and 2012 R2; the requirements of later releases point to it.
  - id: cluster-updates
    title: How to update Windows Server failover clusters (KB 174799)
    address: https://learn.microsoft.com/troubleshoot/windows-server/high-availability/windows-server-failover-clusters-service-packs-hotfixes
    revision: "2020-09-08"
    published: "2020-09-08"
    retrieved: "2026-12-25"
    confidence: full
  - id: extending-cluster-disks
    title: How to extend the partition of a cluster shared disk (KB 304736)
    address: https://learn.microsoft.com/troubleshoot/windows-server/high-availability/extend-partition-cluster-shared-disk
    revision: "2020-10-19"
    published: "2020-10-19"
    retrieved: "2026-12-25"
    confidence: full
    note: It names no release after Windows Server 2012 R2.
  - id: booting-from-san
    title: Support for booting from a Storage Area Network (KB 305547)
    address: https://learn.microsoft.com/troubleshoot/windows-server/performance/support-for-booting-from-storage-area-network
    revision: "2023-12-26"
    published: "2023-12-26"
    retrieved: "2026-12-25"
    confidence: excerpt
    note: Its rule refers to any Windows server; the newest release in its header is Windows Server 2012 R2.
  - id: ipv6
    title: Guidance for configuring IPv6 in Windows for advanced users (KB 929852)
    address: https://learn.microsoft.com/troubleshoot/windows-server/networking/configure-ipv6-in-windows
    revision: "2020-07-15"
    published: "2020-07-15"
    retrieved: "2026-12-25"
    confidence: full
  - id: dfs-namespaces
    title: Choose a Namespace Type
    address: https://learn.microsoft.com/windows-server/storage/dfs-namespaces/choose-a-namespace-type
    revision: "2017-06-05"
    published: "2017-06-05"
    retrieved: "2026-12-25"
    confidence: full
  - id: dfs-replication
    title: Install Distributed File System (DFS) Replication on Windows Server
    address: https://learn.microsoft.com/windows-server/storage/dfs-replication/install-dfs-replication
    revision: "2025-05-28"
    published: "2025-05-28"
    retrieved: "2026-12-25"
    confidence: full
  - id: azure-file-sync
    title: Planning for an Azure File Sync deployment
    address: https://learn.microsoft.com/azure/storage/file-sync/file-sync-planning
    revision: "2022-04-05"
    published: "2022-04-05"
    retrieved: "2026-12-25"
    confidence: part
    note: This revision names Windows Server up to 2022.
  - id: deduplication-workloads
    title: Installing and enabling Data Deduplication
    address: https://learn.microsoft.com/windows-server/storage/data-deduplication/install-enable
    revision: "2022-02-18"
    published: "2022-02-18"
    retrieved: "2026-12-25"
    confidence: full
  - id: deprecated-features
    title: Features Removed or No Longer Developed in Windows Server
    address: https://learn.microsoft.com/windows-server/get-started/removed-deprecated-features-windows-server
    revision: "2025-09-24"
    published: "2025-09-24"
    retrieved: "2026-12-25"
    confidence: part
  - id: nodes-before-2012
    title: Maximum number of supported nodes in a cluster (KB 288778)
    address: https://support.microsoft.com/kb/288778
    revision: "undated copy"
    retrieved: "2026-12-25"
    confidence: excerpt
  - id: clustering-overview-of-2012
    title: Failover Clustering Overview (Windows Server 2012 and 2012 R2)
    address: https://technet.microsoft.com/library/hh831579.aspx
    revision: "undated copy"
    retrieved: "2026-12-25"
    confidence: full
    note: Read in the source of the page.
  - id: server-cluster-requirements
    title: Server requirements (questions about server clusters)
    address: https://technet.microsoft.com/library/cc787244(v=ws.10).aspx
    revision: "undated copy"
    retrieved: "2026-12-25"
    confidence: excerpt
  - id: server-cluster-domain-controllers
    title: Determining Domain Controller Access for Server Clusters
    address: https://technet.microsoft.com/library/cc779512(WS.10).aspx
    revision: "undated copy"
    retrieved: "2026-12-25"
    confidence: excerpt
  - id: validation-tests-of-2008
    title: "Understanding Cluster Validation Tests: System Configuration"
    address: https://technet.microsoft.com/library/cc770399.aspx
    revision: "undated copies, for Windows Server 2008 and for 2008 R2"
    retrieved: "2026-12-25"
    confidence: excerpt
    note: The page for 2008 R2 has no version test, and ends before the architecture test.
  - id: clustering-overview-of-2008
    title: Overview of Failover Clusters (Windows Server 2008)
    address: https://technet.microsoft.com/library/cc730692(v=ws.10).aspx
    revision: "undated copy"
    retrieved: "2026-12-25"
    confidence: excerpt
  - id: clustering-overview-of-2008-r2
    title: Overview of Failover Clusters (Windows Server 2008 R2)
    address: https://technet.microsoft.com/library/cc730692.aspx
    revision: "undated copy"
    retrieved: "2026-12-25"
    confidence: excerpt
  - id: guest-clustering-of-2010
    title: "[TechNet blog on guest failover clustering with Hyper-V]"
    address: http://blogs.technet.com/b/schadinio/archive/2010/08/02/virtualization-guest-failover-clustering-with-hyper-v.aspx
    revision: "2010-08-02"
    published: "2010-08-02"
    final: true
    retrieved: "2026-12-25"
    confidence: excerpt
    note: It refers to hosts with Windows Server 2008 and 2008 R2; the guest list for current hosts begins with 2008.
  - id: azure-local-validation
    title: Validate an Azure Stack HCI cluster
    address: https://learn.microsoft.com/azure/azure-local/deploy/validate
    revision: "2024-10-22"
    published: "2024-10-22"
    effective: {from: "2020-12-10"}
    retrieved: "2026-12-25"
    confidence: part
    note: It is written for Azure Stack HCI 21H2 and 22H2.
  - id: cluster-set
    title: Deploy a cluster set for Windows Server Failover Clusters
    address: https://learn.microsoft.com/windows-server/failover-clustering/cluster-set
    revision: "2022-09-08"
    published: "2022-09-08"
    retrieved: "2026-12-26"
    confidence: full
  - id: fault-domains
    title: Fault domain awareness
    address: https://learn.microsoft.com/windows-server/failover-clustering/fault-domains
    revision: "2023-02-16; 2016-09-16"
    published: "2016-09-16"
    current_on: "2023-02-16"
    retrieved: "2026-12-26"
    confidence: full
  - id: replicated-domain-controllers
    title: Support for using Hyper-V Replica for virtualized domain controllers
    address: https://learn.microsoft.com/windows-server/identity/ad-ds/get-started/virtual-dc/support-for-using-hyper-v-replica-for-virtualized-domain-controllers
    revision: "2023-02-01"
    published: "2023-02-01"
    retrieved: "2026-12-26"
    confidence: full
  - id: site-recovery-shared-disks
    title: Support matrix for Azure Site Recovery shared disks
    address: https://learn.microsoft.com/azure/site-recovery/shared-disk-support-matrix
    revision: "2026-09-11"
    published: "2026-09-11"
    retrieved: "2026-12-26"
    confidence: full
    note: The 2024-04-03 revision calls the feature a preview.
