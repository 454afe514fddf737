document: clustering-requirements

applies: {all: [{cluster.service: mscs}, {not: {workload.product: exchange-server}}, {some: {nodes: {nodes.os.release: {at_least: windows-server-2012}}}}]}

clauses:
  - id: clustering-requirements.basic-disks
    kind: statement
    says: The basic disks of a cluster are MBR or GPT, with NTFS or ReFS; for Cluster Shared Volumes (CSV) the guideline is NTFS on a SAN and ReFS on Storage Spaces Direct.
    section: Storage
    words: you must format the partitions for each CSV
    sentences: [f26e810783f0b799, 49496a2e0a97fdfe, f0dab38d321a5acf, 595902cb469a192b, 0ed2f7214bf6dd39, 96597ad93a7c25c0]
    evaluated_by: [cluster-shared-volumes.no-fat]
    asked:
      - GPT or MBR for cluster disks
      - Can failover cluster disks be formatted ReFS?
      - Formatting new SAN LUNs for Hyper-V CSVs, should I pick NTFS or ReFS?
      - Which partition style and file system suit S2D volumes and clustered storage?

  - id: clustering-requirements.shared-storage
    kind: statement
    says: A cluster uses Storage Spaces Direct or shared storage, attached by SAS, Fibre Channel or iSCSI, usually as multiple LUNs and with multipath I/O; Hyper-V may use SMB 3.0 shares.
    section: Device controllers and other adapters for storage; Storage
    words: You can use attached shared storage or use SMB 3.0 file shares
    sentences: [c807d26e04cf47b7, 6206c0d59852aec4, e7bf53725c472143, 5dd396640467d679, f5a00081cf32af2f]
    stance: allowed
    asked:
      - WSFC shared storage types
      - Can I use an iSCSI Synology or QNAP for a failover cluster?
      - We have a direct-attached SAS array for two hosts, will that work as cluster storage?
      - Can a Hyper-V cluster use FC LUNs or SMB3 file shares?

  - id: clustering-requirements.servers-and-networks
    kind: statement
    says: Matching servers, matching network adapters and redundant networks are recommended, not required; adapters may be used individually or teamed with LBFO or SET.
    section: Servers; Network adapters and cables; Guidelines for deploying storage area networks
    words: We recommend that you use a set of matching computers
    sentences: [a3fbbe1795c903c9, ecb71c8035dfb22d, 55c390e66da6ab2f, 45c65322beddc7ca, e2bdc0185476da91, 476650c073d5e318, 90075aee4792c044, bd2c41cb63ae2b5f]
    stance: advice
    asked:
      - identical hardware for cluster nodes
      - Can I mix Dell and HP servers in one failover cluster?
      - Validation warns about a single network path, is a dedicated heartbeat NIC mandatory?
      - Is NIC teaming allowed on WSFC nodes?

  - id: clustering-requirements.one-storage-stack
    kind: statement
    says: Multipath software (MPIO, DSM), host bus adapters (HBA), their drivers and firmware should be identical on all nodes; different HBAs are to be verified with the storage vendor.
    section: Device controllers and other adapters for storage
    words: storage stack across all clustered servers should be identical
    sentences: [fc3de278df2952bb, c7e5195642846e4a, 1d930b44b4ab760c, 87f2cb27754c8a3b, 9408480b7e3cf16c, 448e8ce9b3bea8da, 719af0dca7d6b18b, 654ed2ea376d3199]
    stance: advice
    asked:
      - mixed HBAs in cluster nodes
      - Can one node have QLogic and another Emulex cards?
      - Our new host has newer HBA firmware and DSM than the rest, does it matter?
      - Should storage drivers match across a Windows failover cluster?

  - id: clustering-requirements.dedicated-iscsi
    kind: statement
    says: A network adapter (NIC) should be dedicated to either iSCSI or other traffic; the iSCSI adapters should be identical on all nodes, and run at 1 Gbit/s or more.
    section: Network adapters and cables
    words: should only dedicate each network adapter to either network communication or iSCSI
    sentences: [40b236e0a0968b09, 0adbf4063319b987, a9a049d9861a2b20, aed91d8faaad7333, b529d4756a148112]
    stance: advice
    asked:
      - dedicated iSCSI NICs for WSFC
      - Can iSCSI share an adapter with heartbeat or client traffic?
      - Our hosts have just two ports, may management and storage use the same one?
      - What minimum link speed should a failover cluster's iSCSI network have?

  - id: clustering-requirements.one-cluster-a-device
    kind: statement
    says: A LUN or disk should belong to one cluster; servers of different clusters should not reach the same one.
    section: Guidelines for deploying storage area networks
    words: Servers from different clusters shouldn't access the same storage devices
    sentences: [e3d828cd27031c67, cec1e8d401a45c1c, 3ada5cc5746bae00]
    why: Up to July 2023 the page said "must not"; now it says "shouldn't".
    stance: advice
    asked:
      - same LUN in two clusters
      - Can two Hyper-V clusters share one CSV?
      - For migration I want to present the volume to the old and new cluster at once, safe?
      - Do I need LUN masking or zoning to isolate failover clusters on a SAN?

  - id: clustering-requirements.identical-adapters
    kind: statement
    says: Switch Embedded Teaming (SET) needs identical network adapters, drivers and firmware on each node.
    section: Guidelines for deploying storage area networks
    words: it's required that the NIC adapters, drivers, and firmware be identical
    sentences: [e869fafc60e12596]
    stance: required
    asked:
      - SET team with different NICs
      - Can I team Intel and Broadcom cards with Switch Embedded Teaming?
      - New-VMSwitch with a 10G and a 25G adapter, is that supported?
      - Must embedded team members be symmetric in model, driver and firmware?

  - id: clustering-requirements.certified-and-validated
    kind: statement
    says: All hardware is certified for the release of Windows Server, and all parts of the cluster pass validation.
    section: opening
    words: Certify all hardware for the version of Windows Server you're currently running
    sentences: [49a16c3e0b9051ca, b946ea8af80eb659, c6ac90bf0095d684, a70d5fee244585d1]
    stance: required
    evaluated_by: [create-failover-cluster.certified-hardware, create-failover-cluster.passes-validation]
    asked:
      - failover cluster hardware requirements
      - What hardware does a WSFC need?
      - Is certification enough, or must the cluster be validated too?
      - Which conditions must servers meet before I cluster them?

  - id: clustering-requirements.hyper-v-processors
    kind: statement
    says: The nodes of a Hyper-V cluster have 64-bit processors with hardware virtualization and Data Execution Prevention (DEP) enabled.
    section: Hardware requirements for Hyper-V
    words: The processor must have hardware-assisted virtualization
    sentences: [1b19098cf0cbb81b, 3779a16677844891, 3cca7c1628b439bd, 9a2bb46c20e68a71, b4a560723c430d44, 31a77dc73a57abe9]
    applies: {workload.product: hyper-v}
    stance: required
    evaluated_by: [hyper-v-requirements.hardware]
    asked:
      - Hyper-V cluster CPU requirements
      - Do clustered Hyper-V hosts need Intel VT or AMD-V?
      - Must the XD or NX bit be enabled on the nodes?
      - Which BIOS settings does a cluster with virtual machines need?

  - id: clustering-requirements.multipath-of-2012
    kind: statement
    says: On Windows Server 2012 and 2012 R2 the multipath software is based on Microsoft Multipath I/O (MPIO).
    section: Guidelines for deploying storage area networks
    words: you must base your multipath solution on Microsoft Multipath I/O (MPIO)
    sentences: [59c7ba16ec5d86fa]
    stance: required
    asked:
      - MPIO required on 2012 R2 cluster
      - Can a 2012 cluster use a proprietary multipath driver?
      - Must the storage vendor supply a DSM?
      - Is non-MPIO multipathing allowed on cluster nodes?

  - id: clustering-requirements.ask-the-vendors
    kind: statement
    says: Ask the vendors whether storage, host bus adapters, firmware, drivers and multipath software are compatible with failover clusters on your release of Windows Server.
    section: Guidelines for deploying storage area networks
    words: You should confirm with manufacturers and vendors
    sentences: [f11036d814e44388, 2085b357c4266122, 8ceb7ebebd6349dc]
    stance: process
    asked:
      - SAN compatibility with WSFC
      - Who confirms that our array works in a failover cluster?
      - Which HBA firmware should we pick for Windows Server?
      - Do I need the storage vendor to approve the cluster?

no_rule:
  - {sentence: "c341d4894a617ad1", reason: a heading}
  - {sentence: "18e38ee023285f0c", reason: an introduction to what follows}
  - {sentence: "47df682c10f08e70", reason: a heading}
  - {sentence: "7a409a7ac1d2250f", reason: an introduction to what follows}
  - {sentence: "8e3dc1afbc3ec556", reason: a heading}
  - {sentence: "a8775758c4f54c06", reason: an explanation}
  - {sentence: "cb9de8fa66b05cbc", reason: a heading}
  - {sentence: "44449faf16e86454", reason: a heading}
  - {sentence: "2776e6594c0896fa", reason: an introduction to what follows}
  - {sentence: "49a25f9feefaffec", reason: a heading}
  - {sentence: "15c8bbaf1af87955", reason: points to another page}
  - {sentence: "b20a471916833081", reason: an explanation}
  - {sentence: "e03e804473f5f7c9", reason: an explanation}
  - {sentence: "5b5fa703f8a04449", reason: an explanation}
  - {sentence: "c24b3ec3129aea5d", reason: points to another page}
  - {sentence: "0ee9921890738ad7", reason: an explanation}
  - {sentence: "f481a6e59ede4633", reason: an introduction to what follows}
  - {sentence: "ea8adb890e6be172", reason: an explanation}
  - {sentence: "d6bfd97bfc9e645c", reason: an explanation}
  - {sentence: "de0cdd967e9d7b59", reason: a heading}
  - {sentence: "ced2a0b973786b50", reason: points to another page}
  - {sentence: "3a60329151526e93", reason: a heading}
  - {sentence: "70c1f5d3535a2c14", reason: an introduction to what follows}
  - {sentence: "2c0aded3487a711f", reason: an explanation}
  - {sentence: "4bcbe282a10a1cc0", reason: an explanation}
  - {sentence: "ae351d3912ca9711", reason: points to another page}
  - {sentence: "8eeed0e09483458d", reason: points to another page}
