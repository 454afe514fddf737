document: cluster-topologies

applies: {all: [{cluster.service: mscs}, {not: {workload.product: exchange-server}}, {some: {nodes: {nodes.os.release: {at_least: windows-server-2016}}}}]}

clauses:
  - id: cluster-topologies.campus
    kind: statement
    says: A Storage Spaces Direct campus cluster needs Windows Server 2025 with KB5072033, and has two equal racks of up to five nodes each, at most 1 ms apart.
    section: Storage Spaces Direct campus cluster
    words: Campus clusters require Windows Server 2025 with the December cumulative update
    stance: required
    asked:
      - S2D campus cluster version and size
      - Can I build a campus cluster on Windows Server 2022?
      - We want Storage Spaces Direct across two buildings, what latency and patch are needed?
      - How many servers per rack may a campus cluster have, and can the sides be uneven?

  - id: cluster-topologies.replicated-san
    kind: statement
    says: A stretch cluster may use SAN replication, as supported by the SAN vendor.
    section: SAN stretch cluster
    words: relies on the storage area network vendor's replication capabilities
    stance: allowed
    asked:
      - stretch cluster with array-based replication
      - Can a multi-site WSFC use SRDF or NetApp MetroCluster?
      - We mirror LUNs between datacenters with Pure ActiveCluster, does Microsoft support a cluster on top?
      - Can a geo cluster use hardware storage mirroring instead of Storage Replica?

  - id: cluster-topologies.stretched-pool
    kind: statement
    says: A stretch cluster may have a Storage Spaces Direct pool in each site.
    section: Stretch cluster
    words: Each site maintains its own Storage Spaces Direct storage pool
    applies: {all: [{cluster.storage_spaces_direct: true, cluster.geographically_dispersed: true}, {some: {nodes: {nodes.os.release: [windows-server-2016, windows-server-2019, windows-server-2022]}}}]}
    yields_to:
      - clause: storage-replica-faq.no-stretched-pool
        rule: narrower-subject
        why: The page on topologies names no release; the FAQ rules it out for the releases current at the time, and the comparison with Azure Local rules it out for Windows Server 2022.
    stance: allowed
    asked:
      - stretched S2D with pool per site
      - Can a stretch cluster use Storage Spaces Direct at both locations?
      - We have no SAN and two datacenters, can each side have its own S2D pool?
      - Is a hyperconverged multi-site topology documented for Windows Server?
