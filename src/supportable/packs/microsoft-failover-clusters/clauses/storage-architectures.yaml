document: storage-architectures

clauses:
  - id: storage-architectures.at-most-64-nodes
    kind: requirement
    says: A failover cluster has at most 64 nodes.
    section: SAN or NAS storage
    words: Clusters support up to 64 nodes
    # Earlier releases have lower limits, so that more than 64 are too many on any.
    applies: {all: [{cluster.service: mscs}, {any: [{some: {nodes: {nodes.os.release: {at_least: windows-server-2012}}}}, {count: {nodes: {at_least: 65}}}]}]}
    requires: {count: {nodes: {at_most: 64}}}
    caps: not-supported
    why: The page gives the maximum supported number of nodes. The Hyper-V limits are the same. For Windows Server 2012 and 2012 R2, see clustering-overview-of-2012.
    failed: The cluster has more than 64 nodes.
    fix: Split it into clusters of at most 64 nodes.
    asked:
      - WSFC maximum nodes
      - Can a Windows failover cluster have more than 64 servers?
      - We plan a hundred Hyper-V hosts, can they form one cluster?
      - How many members can Windows Server clustering scale to?
    examples:
      holds:
        - {cluster: {service: mscs}, nodes: [{}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {os: {release: windows-server-2012}}]}
        - {cluster: {service: mscs}, nodes: [{os: {release: windows-server-2025}}]}
      fails:
        - {cluster: {service: mscs}, nodes: [{}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {os: {release: windows-server-2016}}]}
        - {cluster: {service: mscs}, nodes: [{}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}]}
      unknown:
        - {nodes: [{os: {release: windows-server-2025}}]}
      not-applicable:
        - {cluster: {service: lifekeeper}, nodes: [{os: {release: windows-server-2025}}]}
        - {cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008-r2}}]}
        - {cluster: {service: mscs}, nodes: [{os: {release: windows-2000}}, {os: {release: windows-2000}}, {os: {release: windows-2000}}, {os: {release: windows-2000}}, {os: {release: windows-2000}}, {os: {release: windows-2000}}, {os: {release: windows-2000}}, {os: {release: windows-2000}}, {os: {release: windows-2000}}, {os: {release: windows-2000}}, {os: {release: windows-2000}}, {os: {release: windows-2000}}, {os: {release: windows-2000}}, {os: {release: windows-2000}}, {os: {release: windows-2000}}, {os: {release: windows-2000}}, {os: {release: windows-2000}}, {os: {release: windows-2000}}, {os: {release: windows-2000}}, {os: {release: windows-2000}}, {os: {release: windows-2000}}, {os: {release: windows-2000}}, {os: {release: windows-2000}}, {os: {release: windows-2000}}, {os: {release: windows-2000}}, {os: {release: windows-2000}}, {os: {release: windows-2000}}, {os: {release: windows-2000}}, {os: {release: windows-2000}}, {os: {release: windows-2000}}, {os: {release: windows-2000}}, {os: {release: windows-2000}}, {os: {release: windows-2000}}, {os: {release: windows-2000}}, {os: {release: windows-2000}}, {os: {release: windows-2000}}, {os: {release: windows-2000}}, {os: {release: windows-2000}}, {os: {release: windows-2000}}, {os: {release: windows-2000}}, {os: {release: windows-2000}}, {os: {release: windows-2000}}, {os: {release: windows-2000}}, {os: {release: windows-2000}}, {os: {release: windows-2000}}, {os: {release: windows-2000}}, {os: {release: windows-2000}}, {os: {release: windows-2000}}, {os: {release: windows-2000}}, {os: {release: windows-2000}}, {os: {release: windows-2000}}, {os: {release: windows-2000}}, {os: {release: windows-2000}}, {os: {release: windows-2000}}, {os: {release: windows-2000}}, {os: {release: windows-2000}}, {os: {release: windows-2000}}, {os: {release: windows-2000}}, {os: {release: windows-2000}}, {os: {release: windows-2000}}, {os: {release: windows-2000}}, {os: {release: windows-2000}}, {os: {release: windows-2000}}, {os: {release: windows-2000}}]}

  - id: storage-architectures.local-drives
    kind: statement
    says: With Storage Spaces Direct, virtual machines and file shares are stored on the nodes' local drives.
    section: Hyperconverged
    words: Storage Spaces Direct pools the local drives in each cluster node
    applies: {all: [{workload.product: [hyper-v, file-server], cluster.storage_spaces_direct: true}, {every: {nodes: {nodes.data_storage: direct-attached}}}]}
    asked:
      - Hyper-V cluster without SAN
      - Can a failover cluster use only internal disks?
      - We have no shared storage array, where do VMs live with S2D?
      - Does Windows offer hyperconverged storage on DAS like vSAN?

  - id: storage-architectures.pool-beside-san
    kind: statement
    says: Starting with Windows Server 2022, one cluster may use Storage Spaces Direct (S2D) and a SAN side by side; SAN disks are never added to the pool, and use NTFS as Cluster Shared Volumes.
    section: Hyperconverged with SAN storage
    words: Starting with Windows Server 2022, you can combine hyperconverged Storage Spaces Direct
    applies: {cluster.service: mscs, cluster.storage_spaces_direct: true}
    asked:
      - S2D and SAN in same cluster
      - Can I attach Fibre Channel LUNs to a Storage Spaces Direct cluster on 2022?
      - We want to keep our iSCSI array next to hyperconverged storage, how must its CSVs be formatted?
      - Is coexistence of external block storage and S2D supported on Server 2025?

  - id: storage-architectures.no-san-before-2022
    kind: requirement
    says: Before Windows Server 2022, physical nodes with Storage Spaces Direct do not store data on a SAN.
    section: Hyperconverged with SAN storage
    words: Starting with Windows Server 2022, you can combine hyperconverged Storage Spaces Direct
    level_words: "[not available before Windows Server 2022]"
    applies: {all: [{cluster.service: mscs, cluster.storage_spaces_direct: true}, {not: {workload.product: exchange-server}}, {some: {nodes: {nodes.os.release: [windows-server-2016, windows-server-2019]}}}]}
    requires: {every: {nodes: {any: [{nodes.virtual: true}, {nodes.os.release: windows-server-2022}, {nodes.data_storage: {none_of: [iscsi, fibre-channel]}}]}}}
    caps: not-supported
    why: Using a SAN alongside the pool was introduced in 2022, and the hardware requirements list SAN disks in the pool as not supported.
    failed: "{nodes.os.release} cannot combine Storage Spaces Direct with a SAN."
    fix: Use one of the two, or upgrade to Windows Server 2022 or later and keep the SAN out of the pool.
    asked:
      - S2D plus SAN on Server 2019
      - Can a 2016 Storage Spaces Direct cluster also mount iSCSI LUNs?
      - Our 2019 hyperconverged hosts are full, may we add CSVs from the FC array?
      - Do older Windows versions allow external storage alongside S2D?
    examples:
      holds:
        - {workload: {product: other}, cluster: {service: mscs, storage_spaces_direct: true}, nodes: [{os: {release: windows-server-2016}, virtual: false, data_storage: direct-attached}, {os: {release: windows-server-2019}, virtual: true, data_storage: iscsi}, {os: {release: windows-server-2022}}]}
      fails:
        - {workload: {product: other}, cluster: {service: mscs, storage_spaces_direct: true}, nodes: [{os: {release: windows-server-2019}, virtual: false, data_storage: iscsi}, {os: {release: windows-server-2019}, virtual: true}]}
        - {workload: {product: other}, cluster: {service: mscs, storage_spaces_direct: true}, nodes: [{os: {release: windows-server-2016}, virtual: false, data_storage: fibre-channel}]}
      unknown:
        - {workload: {product: other}, cluster: {service: mscs, storage_spaces_direct: true}, nodes: [{os: {release: windows-server-2019}}]}
      not-applicable:
        - {workload: {product: exchange-server}, cluster: {service: mscs, storage_spaces_direct: true}, nodes: [{os: {release: windows-server-2019}}]}
        - {workload: {product: other}, cluster: {service: mscs, storage_spaces_direct: true}, nodes: [{os: {release: windows-server-2022}}]}
        - {workload: {product: other}, cluster: {service: mscs, storage_spaces_direct: false}, nodes: [{os: {release: windows-server-2019}}]}
        - {workload: {product: other}, cluster: {service: lifekeeper, storage_spaces_direct: true}, nodes: [{os: {release: windows-server-2019}}]}

  - id: storage-architectures.protocols
    kind: statement
    says: Hyper-V stores virtual machines on a SAN (iSCSI, Fibre Channel), or on a NAS or file server over SMB 3; NFS is not among the supported protocols.
    section: Mixed architecture support; Network storage protocols
    words: Windows Server supports the following network file storage protocols
    applies: {all: [{workload.product: hyper-v}, {some: {nodes: {nodes.os.release: {at_least: windows-server-2016}}}}]}
    asked:
      - Hyper-V on NFS
      - Can Hyper-V store VMs on an NFS share?
      - Coming from VMware with a NetApp NAS, which protocol must we use for VHDX files?
      - "Which storage types work for Hyper-V: FC, iSCSI, SMB3?"

  - id: storage-architectures.single-node-pool
    kind: statement
    says: A cluster with Storage Spaces Direct has between 1 and 16 nodes.
    section: Hyperconverged
    words: Clusters support between 1 and 16 nodes using Storage Spaces Direct
    applies: {all: [{cluster.service: mscs, cluster.storage_spaces_direct: true}, {count: {nodes: {at_most: 1}}}, {some: {nodes: {nodes.os.release: [windows-server-2016, windows-server-2019, windows-server-2022]}}}]}
    yields_to:
      - clause: storage-spaces-direct.two-to-sixteen-servers
        rule: narrower-subject
        why: The hardware requirements call for two, and the comparison with Azure Local rules out a single server on Windows Server 2022.
    asked:
      - S2D node range
      - Is a one-node Storage Spaces Direct cluster possible?
      - We would start with a single server and grow later, how far can S2D go?
      - What are the smallest and largest hyperconverged cluster sizes?
