document: storage-spaces-direct

applies: {cluster.service: mscs, cluster.storage_spaces_direct: true}

clauses:
  - id: storage-spaces-direct.two-to-sixteen-servers
    kind: requirement
    says: Storage Spaces Direct pools the drives of 2 to 16 servers; Azure Local and Windows Server 2025 may have a single server.
    section: Server requirements
    words: Minimum of two servers, maximum of 16 servers
    level_words: This article outlines the supported hardware configurations
    sentences: [70f87c727561df44]
    requires: {all: [{any: [{count: {nodes: {at_least: 2}}}, {some: {nodes: {nodes.os.release: [azure-local, windows-server-2025]}}}]}, {count: {nodes: {at_most: 16}}}]}
    caps: not-supported
    why: The page gives no support level. Unsupported is chosen, because the page on storage architectures gives the supported number of nodes, from one up to 16. The systems that may have a single node come from azure-local-comparison.
    failed: Storage Spaces Direct does not run on this number of nodes.
    fix: Use 2 to 16 nodes; for more, use a second cluster or SAN storage.
    asked:
      - S2D minimum and maximum nodes
      - Can Storage Spaces Direct have more than 16 nodes?
      - We have just two hosts, is that enough for S2D?
      - How many servers does a Windows hyperconverged cluster need, and is one ever enough?
    examples:
      holds:
        - {cluster: {service: mscs, storage_spaces_direct: true}, nodes: [{os: {release: windows-server-2025}}]}
        - {cluster: {service: mscs, storage_spaces_direct: true}, nodes: [{os: {release: azure-local}}]}
        - {cluster: {service: mscs, storage_spaces_direct: true}, nodes: [{name: A}, {name: B}]}
        - {cluster: {service: mscs, storage_spaces_direct: true}, nodes: [{}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}]}
      fails:
        - {cluster: {service: mscs, storage_spaces_direct: true}, nodes: []}
        - {cluster: {service: mscs, storage_spaces_direct: true}, nodes: [{os: {release: windows-server-2022}}]}
        - {cluster: {service: mscs, storage_spaces_direct: true}, nodes: [{}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}]}
      unknown:
        - {cluster: {service: mscs, storage_spaces_direct: true}}
      not-applicable:
        - {cluster: {service: mscs, storage_spaces_direct: false}, nodes: [{name: A}]}
        - {cluster: {service: lifekeeper, storage_spaces_direct: true}, nodes: [{name: A}]}

  - id: storage-spaces-direct.drives
    kind: statement
    says: Each Storage Spaces Direct drive is attached to one server by one path; shared SAS enclosures and multipath I/O (MPIO) are not supported.
    section: Drives
    words: "NOT SUPPORTED: Shared SAS enclosures connected to multiple servers"
    sentences: [5b1d5f92afbd0e01]
    stance: not-allowed
    evaluated_by: [storage-spaces-direct.no-multipath]
    asked:
      - S2D disk requirements
      - Can Storage Spaces Direct use a shared SAS JBOD or MPIO?
      - Our PERC has no HBA mode, can we present each disk as RAID 0?
      - What kind of disks and controllers should I buy for S2D?

  - id: storage-spaces-direct.no-multipath
    kind: requirement
    says: Storage Spaces Direct drives are not accessed through multipath software (MPIO).
    section: Drives
    words: multi-path IO (MPIO) where drives are accessible by multiple paths
    level_words: NOT SUPPORTED
    sentences: [5b1d5f92afbd0e01]
    requires: {every: {nodes: {any: [{nodes.multipath_software: none}, {nodes.data_storage: [iscsi, fibre-channel]}]}}}
    caps: not-supported
    why: The page rules out multiple paths to the pool's drives. This does not concern multipath software for a SAN alongside the pool, or inside a virtual machine.
    failed: The Storage Spaces Direct drives are accessed through multipath software[ on {nodes}].
    fix: Connect each drive to one server by one path, and remove the multipath software.
    applies: {some: {nodes: {nodes.virtual: false, nodes.multipath_software: {present: true}}}}
    stance: not-allowed
    asked:
      - MPIO on S2D nodes
      - Can Storage Spaces Direct drives have two paths?
      - The nodes have multipath software installed, may we enable S2D?
      - Is MPIO allowed for a SAN beside the pool?
    examples:
      holds:
        - {cluster: {service: mscs, storage_spaces_direct: true}, nodes: [{multipath_software: MPIO, virtual: false, data_storage: iscsi}, {multipath_software: MPIO, virtual: false, data_storage: fibre-channel}, {multipath_software: none, virtual: false, data_storage: direct-attached}]}
      fails:
        - {cluster: {service: mscs, storage_spaces_direct: true}, nodes: [{multipath_software: MPIO, virtual: false, data_storage: direct-attached}, {multipath_software: none, virtual: false, data_storage: direct-attached}]}
      unknown:
        - {cluster: {service: mscs, storage_spaces_direct: true}, nodes: [{multipath_software: MPIO, virtual: false}]}
      not-applicable:
        - {cluster: {service: mscs, storage_spaces_direct: true}, nodes: [{multipath_software: none, virtual: false, data_storage: direct-attached}]}
        - {cluster: {service: mscs, storage_spaces_direct: true}, nodes: [{multipath_software: MPIO, virtual: true, data_storage: direct-attached}]}
        - {cluster: {service: mscs, storage_spaces_direct: false}, nodes: [{multipath_software: MPIO, virtual: false, data_storage: direct-attached}]}
        - {cluster: {service: lifekeeper, storage_spaces_direct: true}, nodes: [{multipath_software: MPIO, virtual: false, data_storage: direct-attached}]}

  - id: storage-spaces-direct.network
    kind: statement
    says: The nodes are connected at 10 Gbit/s or more, by switches that are configured for it. Two connections per node are recommended, and for four nodes and more RDMA at 25 Gbit/s or more.
    section: Network
    words: 10 Gbps network interface card (NIC), or faster
    sentences: [c4b7fc545b556910, ecb38b1f0ad8560f, e05ece569451cd7a, d32136b5f709dbd3, 8913ac4ca623480b, f1efcbfb1d79b7be, d32136b5f709dbd3-2, 807d2fa15807f755, 6660c4989868119d]
    evaluated_by: [clustering-requirements.servers-and-networks]
    stance: required
    asked:
      - S2D network speed
      - Can Storage Spaces Direct run on 1GbE?
      - Our NICs lack RoCE and iWARP, is RDMA mandatory for a four-node S2D?
      - Is 10GbE enough for hyperconverged storage or do I need 25GbE?

  - id: storage-spaces-direct.no-raid-or-san
    kind: statement
    says: Storage Spaces Direct (S2D) drives are SATA, SAS, NVMe or persistent memory, with 512n, 512e or 4K sectors, in the server or in its own JBOD. They are attached directly or in pass-through mode; a RAID controller may pass through SAS drives only.
    section: Drives
    words: "NOT SUPPORTED: RAID controller cards that don't support direct pass through"
    sentences: [4d195a8ea2d1b310, cd8d0b4d71996a25, e59f1d43e956cb36, 7c9b4b15edd7ba1b, 49c4b83e2e17af1c, 02d7f48e263614c2, cde2ba23e5eaae5b, ca858191a0679393, feec400331865ed7, a453efed589cf62e, 291cccfff43a9406, ecd1c089f029b352]
    stance: required
    asked:
      - S2D supported drive types
      - Can I use a RAID card in HBA or JBOD mode for Storage Spaces Direct?
      - Our SATA SSDs sit behind a Smart Array and show CanPool false, is that supported?
      - Do 4Kn disks or Optane PMem work with S2D?
      - May each node have its own external disk enclosure?

  - id: storage-spaces-direct.power-loss-protection
    kind: statement
    says: Solid-state drives need power-loss protection.
    section: Drives
    words: Solid-state drives must provide power-loss protection
    sentences: [8ca081fa5b47e150]
    stance: required
    asked:
      - Consumer SSDs in S2D
      - Can I use Samsung EVO drives for Storage Spaces Direct?
      - Write performance is terrible on our desktop NVMe disks, is PLP required?
      - Must S2D flash be enterprise grade with capacitors?

  - id: storage-spaces-direct.switchless
    kind: statement
    says: A switch is not needed if every node is directly connected to every other node.
    section: Network
    words: Nodes can be interconnected using direct connections, avoiding using a switch
    level_words: Every node is required to have a direct connection
    sentences: [4e3a525b164260c1, bb0ca09c6a9d4a65]
    stance: allowed
    asked:
      - Switchless S2D
      - Can I connect two Storage Spaces Direct nodes back to back?
      - We cannot afford 25G switches, may three hosts be cabled in a full mesh?
      - Are crossover or DAC links between hyperconverged servers supported?

  - id: storage-spaces-direct.no-san
    kind: statement
    says: Storage Spaces Direct (S2D) does not pool SAN disks, whether iSCSI, Fibre Channel or FCoE.
    section: Drives
    words: SAN (Fibre Channel, iSCSI, FCoE) storage
    evaluated_by: [storage-architectures.no-san-in-pool]
    stance: required
    asked:
      - S2D on iSCSI LUNs
      - Can Storage Spaces Direct be built on SAN storage?
      - Enable-ClusterS2D finds no eligible disks on our FC array, why?
      - May NetApp or 3PAR volumes serve as S2D capacity drives?

  - id: storage-architectures.no-san-in-pool
    kind: requirement
    says: SAN disks are not added to the Storage Spaces Direct pool.
    section: Drives
    words: SAN (Fibre Channel, iSCSI, FCoE) storage
    level_words: NOT SUPPORTED
    sentences: [feec400331865ed7]
    applies: {some: {nodes: {nodes.virtual: false}}}
    requires: {cluster.san_in_pool: false}
    caps: not-supported
    why: The page on storage architectures allows a SAN alongside the pool, and says that its disks must never be added to it.
    failed: Storage Spaces Direct pools SAN disks.
    fix: Pool drives that are attached to one server each; use a SAN as regular shared storage.
    asked:
      - SAN LUNs in S2D pool
      - Can I add array LUNs to the Storage Spaces Direct pool?
      - We run S2D beside a SAN and want to extend the pool with its volumes, allowed?
      - Must external block storage be kept separate from the hyperconverged pool?
    examples:
      holds:
        - {cluster: {service: mscs, storage_spaces_direct: true, san_in_pool: false}, nodes: [{os: {release: windows-server-2022}, virtual: false}, {virtual: true}]}
      fails:
        - {cluster: {service: mscs, storage_spaces_direct: true, san_in_pool: true}, nodes: [{os: {release: windows-server-2022}, virtual: false}]}
      unknown:
        - {cluster: {service: mscs, storage_spaces_direct: true}, nodes: [{os: {release: windows-server-2022}, virtual: false}]}
      not-applicable:
        - {cluster: {service: mscs, storage_spaces_direct: true}, nodes: [{os: {release: windows-server-2022}, virtual: true}]}
        - {cluster: {service: mscs, storage_spaces_direct: false}, nodes: [{os: {release: windows-server-2022}, virtual: false}]}
        - {cluster: {service: lifekeeper, storage_spaces_direct: true}, nodes: [{os: {release: windows-server-2022}, virtual: false}]}

  - id: storage-spaces-direct.boot
    kind: statement
    says: The boot drive may be any that Windows Server supports, including a SATADOM or a RAID 1 mirror; 200 GB or more are recommended.
    section: Boot
    words: RAID 1 mirror isn't required, but is supported for boot
    sentences: [af576ae7cf250c47, f708a31db728d1d5, b2961ffe3e6da007]
    stance: allowed
    asked:
      - S2D boot device
      - Can the OS disk of a Storage Spaces Direct node be hardware RAID 1?
      - Our hosts come with Dell BOSS M.2 cards, can Windows boot from them for S2D?
      - Is SATADOM fine as the system drive of hyperconverged servers?

  - id: storage-spaces-direct.fewest-drives
    kind: statement
    says: "Every server has the same drives: at least 4 for capacity (2 in Azure Local without a cache, and in virtual machines), and at least 2 more, of 32 GB or more, for a cache; HDDs need a cache, all-flash does not."
    section: Minimum number of drives
    words: there must be at least two cache devices per server
    sentences: [02c3103a3c6acc34, c488aeb1e86eb1fb, 8d02c3384c23c2ad, 6d887f3f35be4035, e752c566ab00d820, 891778f949135dc2, 63bfa91ce7929bb3, db119c61c96ddc04, 03dd62487c8bd864, f4e30fa8d35fb0a7, 8cef63fd982fe9d9, 9bcd9dcf9f121103, d9f1c139c7c8b04d, 773612a912cb1e65]
    evaluated_by: [drive-symmetry.types-and-numbers, drive-symmetry.not-hard-disks-alone]
    stance: required
    asked:
      - S2D minimum disks per node
      - Can I run Storage Spaces Direct with two drives per server?
      - We have all-NVMe hosts, do we still need cache devices?
      - How many and how large must S2D caching SSDs be?
      - How few data disks do Azure Local or virtual S2D nodes need?

  - id: storage-spaces-direct.capacity
    kind: statement
    says: Storage Spaces Direct supports at most 400 TB per server and 4 PB (4,000 TB) per pool; on Windows Server 2016, 100 TB and 1 PB.
    section: Maximum capacity
    words: "[raw capacity per server; pool capacity]"
    why: The page counts 1,000 TB to a PB.
    sentences: [37d1ea8693707869, 44ba09e528687ad5]
    stance: required
    asked:
      - S2D maximum capacity
      - Can a Storage Spaces Direct pool exceed 1 PB on Server 2016?
      - We are designing dense backup nodes, how much raw storage per host is allowed?
      - What is the size limit in petabytes for a hyperconverged pool?

  - id: storage-spaces-direct.no-single-server
    kind: statement
    says: Storage Spaces Direct needs at least two servers.
    section: Server requirements
    words: Minimum of two servers, maximum of 16 servers
    applies: {all: [{count: {nodes: {at_most: 1}}}, {some: {nodes: {nodes.os.release: {at_least: windows-server-2025}}}}]}
    yields_to:
      - clause: azure-local-comparison.single-machine
        rule: narrower-subject
        why: The comparison refers to Windows Server 2025 by name, and the later page on storage architectures also starts at one node.
    evaluated_by: [storage-spaces-direct.two-to-sixteen-servers]
    stance: required
    asked:
      - S2D on one server
      - Can I enable Storage Spaces Direct on a single node?
      - We only have budget for one host, is S2D an option?
      - What is the fewest machines a Windows hyperconverged cluster needs?

  - id: storage-spaces-direct.from-2016
    kind: requirement
    says: Storage Spaces Direct needs Windows Server 2016 or later.
    section: Maximum capacity
    words: "[the page knows Windows Server 2016, and 2019 or later]"
    level_words: "[not available before Windows Server 2016]"
    applies: {all: [{not: {workload.product: exchange-server}}, {some: {nodes: {nodes.os.release: {below: windows-server-2016}}}}]}
    requires: never
    caps: not-supported
    why: Earlier releases do not have it.
    failed: Windows Server before 2016 does not include Storage Spaces Direct.
    fix: Upgrade the nodes, or use shared storage.
    asked:
      - S2D minimum Windows version
      - Is Storage Spaces Direct available on 2012 R2?
      - Enable-ClusterStorageSpacesDirect is not recognized on our old hosts, why?
      - Which release introduced S2D
    examples:
      fails:
        - {workload: {product: other}, cluster: {service: mscs, storage_spaces_direct: true}, nodes: [{os: {release: windows-server-2012-r2}}, {os: {release: windows-server-2016}}]}
      unknown:
        - {workload: {product: other}, cluster: {service: mscs, storage_spaces_direct: true}}
      not-applicable:
        - {workload: {product: other}, cluster: {service: mscs, storage_spaces_direct: true}, nodes: [{os: {release: windows-server-2016}}]}
        - {workload: {product: other}, cluster: {service: mscs, storage_spaces_direct: false}, nodes: [{os: {release: windows-server-2012}}]}
        - {workload: {product: other}, cluster: {service: lifekeeper, storage_spaces_direct: true}, nodes: [{os: {release: windows-server-2012}}]}
        - {workload: {product: exchange-server}, cluster: {service: mscs, storage_spaces_direct: true}, nodes: [{os: {release: windows-server-2012}}]}
