document: KB280743

# Windows Clustering before Windows Server 2008: from then on, distance is a matter of validation.
applies:
  all:
    - {workload.product: exchange-server, cluster.service: mscs, cluster.geographically_dispersed: true}
    - {some: {nodes: {nodes.os.release: {at_least: windows-2000, below: windows-server-2008}}}}

clauses:
  - id: kb280743.certified-and-listed
    kind: requirement
    says: A geographically dispersed cluster is supported only if its hardware and software configuration is certified as such and listed.
    section: Summary
    words: one that is certified and listed on the cluster Hardware Compatibility List
    level_words: Microsoft requires that, for it to be supported by Microsoft
    requires: {hardware.catalog_listing: geo-cluster-system}
    caps: not-supported
    failed: The cluster spans several sites and is not listed as geographically dispersed.
    fix: Ask the hardware vendor for a configuration that is listed as geographically dispersed.
    why: The document makes certification and listing the condition for being supported, and calls solutions with nonqualified software not supported.
    asked:
      - Windows Server Geocluster certification requirement
      - Is a home-built stretched Windows 2003 cluster supported?
      - We want to move one MSCS node to another city, must the solution be on the HCL?
      - Does a multi-site server cluster need to be qualified as a whole?
    examples:
      holds:
        - {workload: {product: exchange-server}, cluster: {service: mscs, geographically_dispersed: true}, nodes: [{os: {release: windows-server-2003}}], hardware: {catalog_listing: geo-cluster-system}}
        - {workload: {product: exchange-server}, cluster: {service: mscs, geographically_dispersed: true}, nodes: [{os: {release: windows-2000}}], hardware: {catalog_listing: geo-cluster-system}}
        - {workload: {product: exchange-server}, cluster: {service: mscs, geographically_dispersed: true}, nodes: [{os: {release: windows-server-2003}}, {os: {release: windows-nt-4.0}}], hardware: {catalog_listing: geo-cluster-system}}
        - {workload: {product: exchange-server}, cluster: {service: mscs, geographically_dispersed: true}, nodes: [{os: {release: windows-server-2003-r2}}], hardware: {catalog_listing: geo-cluster-system}}
      fails:
        - {workload: {product: exchange-server}, cluster: {service: mscs, geographically_dispersed: true}, nodes: [{os: {release: windows-server-2003}}], hardware: {catalog_listing: cluster-system}}
      unknown:
        - {workload: {product: exchange-server}, cluster: {service: mscs, geographically_dispersed: true}, nodes: [{os: {release: windows-server-2003}}]}
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2003}}], hardware: {catalog_listing: cluster-system}}
      not-applicable:
        - {workload: {product: sql-server}, cluster: {service: mscs, geographically_dispersed: true}, nodes: [{os: {release: windows-server-2003}}], hardware: {catalog_listing: geo-cluster-system}}
        - {workload: {product: exchange-server}, cluster: {service: veritas-cluster-server, geographically_dispersed: true}, nodes: [{os: {release: windows-server-2003}}], hardware: {catalog_listing: geo-cluster-system}}
        - {workload: {product: exchange-server}, cluster: {service: mscs, geographically_dispersed: true}, nodes: [{os: {release: windows-nt-4.0}}], hardware: {catalog_listing: geo-cluster-system}}
        - {workload: {product: exchange-server}, cluster: {service: mscs, geographically_dispersed: true}, nodes: [{os: {release: windows-server-2008}}], hardware: {catalog_listing: geo-cluster-system}}

  - id: kb280743.single-lan
    kind: requirement
    says: The private and the public networks between the nodes must each appear as one LAN without routing.
    section: More Information
    words: must appear as a single, non-routed LAN
    requires: {cluster.single_lan: true}
    caps: requirement-not-met
    failed: The networks between the sites do not appear as one LAN.
    fix: Stretch the private and the public network over both sites, without routing.
    why: The document says "must", and gives no support level for a cluster whose networks are routed.
    asked:
      - Windows Geocluster stretched VLAN requirement
      - Can Windows 2003 cluster nodes be on different subnets?
      - Our two sites are connected through a router, can the MSCS heartbeat cross it?
      - Is layer 2 needed between locations for public and private networks?
    examples:
      holds:
        - {workload: {product: exchange-server}, cluster: {service: mscs, geographically_dispersed: true, single_lan: true}, nodes: [{os: {release: windows-server-2003}}]}
        - {workload: {product: exchange-server}, cluster: {service: mscs, geographically_dispersed: true, single_lan: true}, nodes: [{os: {release: windows-2000}}]}
        - {workload: {product: exchange-server}, cluster: {service: mscs, geographically_dispersed: true, single_lan: true}, nodes: [{os: {release: windows-server-2003}}, {os: {release: windows-nt-4.0}}]}
        - {workload: {product: exchange-server}, cluster: {service: mscs, geographically_dispersed: true, single_lan: true}, nodes: [{os: {release: windows-server-2003-r2}}]}
      fails:
        - {workload: {product: exchange-server}, cluster: {service: mscs, geographically_dispersed: true, single_lan: false}, nodes: [{os: {release: windows-server-2003}}]}
      unknown:
        - {workload: {product: exchange-server}, cluster: {service: mscs, geographically_dispersed: true}, nodes: [{os: {release: windows-server-2003}}]}
      not-applicable:
        - {workload: {product: sql-server}, cluster: {service: mscs, geographically_dispersed: true, single_lan: true}, nodes: [{os: {release: windows-server-2003}}]}
        - {workload: {product: exchange-server}, cluster: {service: veritas-cluster-server, geographically_dispersed: true, single_lan: true}, nodes: [{os: {release: windows-server-2003}}]}
        - {workload: {product: exchange-server}, cluster: {service: mscs, geographically_dispersed: false, single_lan: true}, nodes: [{os: {release: windows-server-2003}}]}
        - {workload: {product: exchange-server}, cluster: {service: mscs, geographically_dispersed: true, single_lan: true}, nodes: [{os: {release: windows-nt-4.0}}]}
        - {workload: {product: exchange-server}, cluster: {service: mscs, geographically_dispersed: true, single_lan: true}, nodes: [{os: {release: windows-server-2008}}]}

  - id: kb280743.separate-programme
    kind: statement
    says: Geographically dispersed clusters are certified under their own programme.
    section: Summary
    words: certified under a separate testing program
    asked:
      - Microsoft Windows Geocluster certification program
      - Does ordinary cluster certification cover a stretched cluster?
      - Our kit is qualified for a local cluster, is multi-site tested separately?
      - Is there a dedicated Microsoft qualification for geographically dispersed MSCS?

  - id: kb280743.added-replication
    kind: statement
    says: Replication software or extended network hardware changes the nature of a certified configuration; nonqualified software on listed hardware is not supported.
    section: Summary
    words: Nonqualified software solutions on existing signed hardware are not supported
    evaluated_by: [kb280743.certified-and-listed]
    asked:
      - Adding replication software to a certified cluster
      - Does Double-Take on HCL hardware keep the cluster supported?
      - We want to add SAN mirroring and link extenders to our listed cluster, is it still certified?
      - Does unqualified software void a geocluster's qualification?

  - id: kb280743.see-server-cluster-policy
    kind: include
    documents: [KB309395]
    says: The list itself is covered in the policy on server clusters.
    section: Summary
    words: "[paraphrase: more about the list and clustering stands in KB 309395]"
    asked:
      - Where is the list of certified geoclusters explained?
      - Which policy covers the HCL for multi-site server clusters?
