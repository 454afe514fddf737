document: storage-replica-faq

clauses:
  - id: storage-replica-faq.one-to-one
    kind: statement
    says: "Storage Replica supports only one-to-one replication, not one-to-many or onward replication to a third server."
    section: Can I configure one-to-many replication or transitive replication?
    words: Storage Replica supports only one to one replication
    applies: {all: [{not: {workload.product: exchange-server}}, {some: {nodes: {nodes.os.release: {at_least: windows-server-2016}}}}]}
    asked:
      - Storage Replica multiple destinations
      - Can Storage Replica replicate one volume to two targets?
      - We want A to B to C for a third DR site, possible?
      - Does Windows block replication do chained, transitive or fan-out topologies?

  - id: storage-replica-faq.no-stretched-pool
    kind: requirement
    says: Storage Spaces Direct is not stretched over two sites on Windows Server 2016 to 2022; on later releases the Storage Replica FAQ and the page on topologies disagree.
    section: Can I configure Storage Spaces Direct in a stretch cluster with Storage Replica?
    words: This is not a supported configuration in Windows Server
    applies: {all: [{cluster.service: mscs, cluster.storage_spaces_direct: true}, {not: {workload.product: exchange-server}}, {some: {nodes: {nodes.os.release: {at_least: windows-server-2016}}}}]}
    requires: {any: [{cluster.geographically_dispersed: false}, {every: {nodes: {in_matrix: storage-replica-faq.stretched-pools}}}]}
    caps: not-supported
    why: The 2020 FAQ rules it out, while the 2026 page on topologies describes such clusters. The FAQ is followed for the releases current at the time, and the comparison with Azure Local rules it out for 2022; the topologies page names Windows Server 2025 for campus clusters only.
    failed: Storage Spaces Direct is not supported in a stretch cluster on {nodes.os.release}.
    fix: Build a cluster in each site and replicate between them.
    stance: information
    asked:
      - stretched S2D on Windows Server
      - Can Storage Spaces Direct span two datacenters on Server 2019 or 2022?
      - We want two hyperconverged nodes per location with Storage Replica between, supported?
      - Is a multi-site S2D metro cluster officially allowed on 2025?
    examples:
      holds:
        - {workload: {product: other}, cluster: {service: mscs, storage_spaces_direct: true, geographically_dispersed: false}, nodes: [{os: {release: windows-server-2019}}]}
      fails:
        - {workload: {product: other}, cluster: {service: mscs, storage_spaces_direct: true, geographically_dispersed: true}, nodes: [{os: {release: windows-server-2022}}]}
        - {workload: {product: other}, cluster: {service: mscs, storage_spaces_direct: true, geographically_dispersed: true}, nodes: [{os: {release: windows-server-2016}}, {os: {release: windows-server-2012-r2}}]}
        - {workload: {product: other}, cluster: {service: mscs, storage_spaces_direct: true, geographically_dispersed: true}, nodes: [{os: {release: windows-server-2019}}, {os: {release: windows-server-2025}}]}
      unknown:
        - {workload: {product: other}, cluster: {service: mscs, storage_spaces_direct: true, geographically_dispersed: true}, nodes: [{os: {release: windows-server-2025}}]}
      not-applicable:
        - {workload: {product: exchange-server}, cluster: {service: mscs, storage_spaces_direct: true, geographically_dispersed: true}, nodes: [{os: {release: windows-server-2019}}]}
        - {workload: {product: other}, cluster: {service: mscs, storage_spaces_direct: false, geographically_dispersed: true}, nodes: [{os: {release: windows-server-2019}}]}
        - {workload: {product: other}, cluster: {service: lifekeeper, storage_spaces_direct: true, geographically_dispersed: true}, nodes: [{os: {release: windows-server-2019}}]}
        - {workload: {product: other}, cluster: {service: mscs, storage_spaces_direct: true, geographically_dispersed: true}, nodes: [{os: {release: windows-server-2012-r2}}]}

  - id: storage-replica-faq.no-stretched-scale-out
    kind: recommendation
    says: A Scale-Out File Server should not be stretched over two sites, except within a campus.
    section: Can I configure Scale-out File Server (SOFS) in a stretch cluster?
    words: While technically possible, this is not a recommended configuration
    applies: {all: [{workload.product: file-server, workload.topology: scale-out-file-server}, {some: {nodes: {nodes.os.release: {at_least: windows-server-2016}}}}]}
    requires: {cluster.geographically_dispersed: false}
    failed: Microsoft advises against a Scale-Out File Server across two sites, unless they are less than 1 ms apart.
    fix: Build a cluster in each site and replicate between them.
    asked:
      - Stretched SOFS
      - Can a Scale-Out File Server span two datacenters?
      - We plan active-active SMB shares across locations with Storage Replica, is that advisable?
      - How low must latency be for a multi-site SOFS?
    examples:
      holds:
        - {workload: {product: file-server, topology: scale-out-file-server}, cluster: {service: mscs, geographically_dispersed: false}, nodes: [{os: {release: windows-server-2016}}, {os: {release: windows-server-2012}}]}
      fails:
        - {workload: {product: file-server, topology: scale-out-file-server}, cluster: {service: mscs, geographically_dispersed: true}, nodes: [{os: {release: windows-server-2022}}, {os: {release: windows-server-2012}}]}
      unknown:
        - {workload: {product: file-server, topology: scale-out-file-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2022}}, {os: {release: windows-server-2012}}]}
      not-applicable:
        - {workload: {product: file-server, topology: file-server-for-general-use}, cluster: {service: mscs, geographically_dispersed: true}, nodes: [{os: {release: windows-server-2022}}, {os: {release: windows-server-2012}}]}
        - {workload: {product: file-server, topology: scale-out-file-server}, cluster: {service: mscs, geographically_dispersed: true}, nodes: [{os: {release: windows-server-2012-r2}}, {os: {release: windows-server-2012}}]}
        - {workload: {product: other, topology: scale-out-file-server}, cluster: {service: mscs, geographically_dispersed: true}, nodes: [{os: {release: windows-server-2022}}, {os: {release: windows-server-2012}}]}
