document: storage-spaces-direct

applies: {cluster.service: mscs, cluster.storage_spaces_direct: true}

clauses:
  - id: storage-spaces-direct.base
    kind: statement
    says: Storage Spaces Direct hardware is certified and passes validation, and teamed adapters (SET) match exactly.
    section: Base requirements
    words: Systems, components, devices, and drivers must be certified
    sentences: [0747ece984038cf2, b0441b173b6afb97, d11e846ebc76ac48]
    stance: required
    evaluated_by: [create-failover-cluster.certified-hardware, create-failover-cluster.passes-validation, clustering-requirements.identical-adapters]
    asked:
      - S2D certified hardware
      - Must Storage Spaces Direct servers be in the Windows Server Catalog?
      - Does an S2D cluster have to pass Test-Cluster?
      - Can we build S2D from parts without a logo?

  - id: storage-spaces-direct.recommended-hardware
    kind: statement
    says: For Storage Spaces Direct Microsoft recommends a partner's validated solution, with the SDDC Standard or Premium qualification and servers of one model.
    section: Base requirements; Server requirements
    words: Microsoft recommends purchasing a validated hardware/software solution from our partners
    sentences: [c9aa2db3093be220, daffe126c968f452, 4a5e85f48ba43071]
    stance: advice
    evaluated_by: [clustering-requirements.servers-and-networks]
    asked:
      - SDDC qualification for S2D
      - Is a validated partner solution mandatory for Storage Spaces Direct?
      - Our servers are certified but lack SDDC Premium, is that a problem?
      - Can I build my own S2D servers?

  - id: storage-spaces-direct.processors
    kind: statement
    says: Storage Spaces Direct needs Intel Nehalem, AMD EPYC or later processors.
    section: CPU
    words: Here are the minimum CPU requirements
    sentences: [39c631f698e10026, 7160b758bbc610e2]
    stance: required
    asked:
      - S2D CPU requirements
      - Does Storage Spaces Direct run on Opteron?
      - How old may the Xeons of an S2D node be?
      - Is AMD EPYC supported for S2D?

  - id: storage-spaces-direct.memory
    kind: statement
    says: Besides the memory for Windows and its workloads, each Storage Spaces Direct server needs 4 GB for each TB of cache drives.
    section: Memory
    words: 4 GB of RAM per terabyte (TB) of cache drive capacity
    sentences: [f0ae5dd25ab8457c, 4ef53da7da9463b0]
    stance: required
    asked:
      - S2D RAM requirement
      - How much memory does the S2D cache need?
      - We are adding NVMe cache, must the hosts get more RAM?
      - What is the memory overhead of Storage Spaces Direct metadata?

  - id: storage-spaces-direct.nvme-driver
    kind: statement
    says: NVMe drives in Storage Spaces Direct use Microsoft's own driver, stornvme.sys.
    section: Drives
    words: NVMe driver is the Microsoft-provided one included in Windows
    sentences: [ccc1d38ffcb27627]
    stance: required
    asked:
      - S2D NVMe driver
      - Can I use the Intel or Samsung NVMe driver with Storage Spaces Direct?
      - Must the pool drives use the inbox stornvme driver?
      - Our OEM image installs its own NVMe driver, is that fine for S2D?

  - id: storage-spaces-direct.persistent-memory
    kind: statement
    says: Storage Spaces Direct uses persistent memory in block mode; as a cache it needs NVMe or SSD capacity drives, not HDDs.
    section: Drives
    words: you must use NVMe or SSD capacity devices (you can't use HDDs)
    sentences: [c980e77a8e907264, 8f5dde4c477704ba]
    stance: required
    asked:
      - PMem cache in S2D
      - Can Optane persistent memory cache spinning disks?
      - Does S2D use persistent memory in DAX mode?
      - Which capacity drives go with a PMem cache tier?

  - id: storage-spaces-direct.cache-advice
    kind: statement
    says: The number of capacity drives should be a whole multiple of the number of cache drives, which should be rated for 3 drive writes (DWPD) or 4 TB per day.
    section: Drives
    words: "Recommended: Cache drives should have high write endurance"
    sentences: [64b0eaf9cce2480e, 52836246a8506019]
    stance: advice
    asked:
      - S2D cache to capacity ratio
      - How many DWPD should S2D cache drives have?
      - Can I use read-intensive SSDs as the cache?
      - Are two cache drives fine for five capacity drives?

  - id: storage-spaces-direct.enclosures
    kind: statement
    says: An external enclosure (JBOD) for Storage Spaces Direct has SCSI Enclosure Services (SES) and a unique identifier.
    section: Drives
    words: SCSI Enclosure Services (SES) is required for slot mapping and identification
    sentences: [78e70809d00f561e, 55c7c23809252335]
    stance: required
    asked:
      - S2D SES requirement
      - Can I use a JBOD without enclosure services?
      - Validation reports duplicate enclosure IDs, is that supported?
      - What must an external shelf offer for Storage Spaces Direct?

  - id: storage-spaces-direct.no-cache-on-one-machine
    kind: statement
    says: Azure Local on a single machine cannot use the storage pool cache.
    section: Physical deployments
    words: storage pool cache can't be used with Azure Local
    sentences: [2a1902dd9be59da2]
    stance: not-allowed
    asked:
      - single node Azure Local cache
      - Can a one-machine Azure Local system mix NVMe cache and HDD?
      - Does single-server Azure Stack HCI support a cache tier?
      - Must a lone Azure Local host be all-flash?

  - id: storage-spaces-direct.virtual-disks
    kind: statement
    says: In virtual machines, Storage Spaces Direct disks are used for capacity only; a single tier of fast storage is recommended.
    section: Virtual deployment
    words: Virtual disks must be used for capacity only
    sentences: [229401396ffacb92, b4c30d765c19b8a2]
    stance: required
    asked:
      - S2D cache in guest cluster
      - Can virtual disks be cache devices?
      - Should an S2D guest cluster in Azure have a caching tier?
      - Do we need several storage tiers for S2D in VMs?

no_rule:
  - {sentence: "d12c7d2e5a665114", reason: a heading}
  - {sentence: "a7dafa5c6beddb66", reason: an introduction to what follows}
  - {sentence: "7d2bd8056a9dfa94", reason: an introduction to what follows}
  - {sentence: "e0ddcddddba1805a", reason: an introduction to what follows}
  - {sentence: "3ddae93dfd799fbd", reason: an introduction to what follows}
  - {sentence: "2f4c8fa700f6cb36", reason: an explanation}
  - {sentence: "98ea6b213be840b3", reason: points to another page}
  - {sentence: "fa74d1f9ab6a0861", reason: points to another page}
  - {sentence: "1d06634422c8bcaf", reason: points to another page}
  - {sentence: "1b8bbb3856f12b1a", reason: points to another page}
  - {sentence: "d2fd1bb61b92ac03", reason: a heading}
  - {sentence: "91b5c83a63c4cbf4", reason: an explanation}
  - {sentence: "826399a419ffe21d", reason: a heading}
  - {sentence: "05d95a27d2b2fe28", reason: an introduction to what follows}
  - {sentence: "68ab84f7c6d0f578", reason: a heading}
  - {sentence: "50353861bd601825", reason: an introduction to what follows}
  - {sentence: "c064fbca9d9de8dd", reason: a heading}
  - {sentence: "626857acdac144ee", reason: an introduction to what follows}
  - {sentence: "4509beb0ab401d71", reason: a heading}
  - {sentence: "bc7c1d32e7c72a08", reason: an introduction to what follows}
  - {sentence: "3009be769fb8f956", reason: a heading}
  - {sentence: "8ee11440c8ee9fda", reason: an introduction to what follows}
  - {sentence: "3c8f8af146f88e60", reason: an introduction to what follows}
  - {sentence: "30464b689b3ecec3", reason: an explanation}
  - {sentence: "d56a6928b3ed98a4", reason: a heading}
  - {sentence: "fe0e4d7496d84423", reason: points to another page}
  - {sentence: "0ff6268fc3b71dfa", reason: an explanation}
  - {sentence: "f600844741272f8c", reason: points to another page}
  - {sentence: "4f6fc750745f6265", reason: an introduction to what follows}
  - {sentence: "2b3472eaaa2a5152", reason: an introduction to what follows}
  - {sentence: "b7d1d95208f1a2f5", reason: a heading}
  - {sentence: "d07dbc7fd10091cd", reason: an introduction to what follows}
  - {sentence: "dcd472519d48efbe", reason: an explanation}
  - {sentence: "4ed51373619ca30e", reason: an explanation}
  - {sentence: "ca0164a032ca4b0c", reason: an explanation}
  - {sentence: "78a3f21b947393fa", reason: an explanation}
  - {sentence: "85d095c2684de7d7", reason: an introduction to what follows}
  - {sentence: "563ddedbac8301e1", reason: a heading}
  - {sentence: "772d6f1da0fe2524", reason: an introduction to what follows}
  - {sentence: "b2de5a9a6ef427f5", reason: a heading}
  - {sentence: "4fa8ab5c2b8ab146", reason: an introduction to what follows}
  - {sentence: "3b8773b01ab1cfe0", reason: a heading}
  - {sentence: "2e036c58776d8144", reason: a heading}
  - {sentence: "924c60b02046fda0", reason: an introduction to what follows}
  - {sentence: "9b0860edfdd65b79", reason: a heading}
  - {sentence: "5b13fd368a644a16", reason: a tip on performance}
  - {sentence: "d5cf908014c19184", reason: an introduction to what follows}
  - {sentence: "9bf51dfc699948f3", reason: an explanation}
  - {sentence: "6d480995b7ec3dbd", reason: points to another page}
  - {sentence: "6b00f7380cf4009d", reason: a heading}
  - {sentence: "94033cd42b2593d3", reason: an introduction to what follows}
  - {sentence: "5e4bc65955c37cc1", reason: an introduction to what follows}
  - {sentence: "e88da4a505a32388", reason: a heading}
