document: KB309395

# The document is about any Microsoft server cluster. This pack holds no document of another workload, and one that met this
# document alone would look fully supported; so the scope names Exchange, here and in the other documents about Windows.
applies: {workload.product: exchange-server, cluster.service: mscs}

clauses:
  - id: kb309395.listed-as-cluster
    kind: requirement
    says: Server clusters are supported only on hardware that is listed as a cluster, on the Cluster HCL (Windows NT, Windows 2000) or in the cluster part of the Windows Server Catalog (Windows Server 2003).
    section: Summary
    words: supports only server clusters on hardware that is listed on the Cluster
    # KB 2775067 sends everything before Windows Server 2008 to this document, without a gap: so Windows Server 2003 R2 is in.
    applies: {some: {nodes: {nodes.os.release: {below: windows-server-2008}}}}
    # Geographically dispersed solutions are one category of the same list.
    requires: {hardware.catalog_listing: [cluster-system, geo-cluster-system]}
    caps: not-supported
    failed: The hardware is not listed as a cluster.
    fix: Move to a configuration that is listed as a complete cluster; ask its vendor which ones are.
    why: The sentence supports only listed clusters, which leaves no support for the others. Only the beginning of the article could be read; a less strict rule for unlisted clusters may be in the rest.
    asked:
      - MSCS hardware compatibility list requirement
      - Is a Windows 2003 cluster supported on hardware not in the catalog?
      - We assembled our own server cluster from spare machines, will Microsoft support it?
      - Where must an NT or Windows 2000 cluster solution be listed?
    examples:
      holds:
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2003}}], hardware: {catalog_listing: cluster-system}}
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-2000}}], hardware: {catalog_listing: geo-cluster-system}}
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2003}}, {os: {release: windows-server-2008}}], hardware: {catalog_listing: cluster-system}}
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2003-r2}}], hardware: {catalog_listing: cluster-system}}
      fails:
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2003}}], hardware: {catalog_listing: components-only}}
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-2000}}], hardware: {catalog_listing: none}}
      unknown:
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2003}}]}
      not-applicable:
        - {workload: {product: sql-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2003}}], hardware: {catalog_listing: cluster-system}}
        - {workload: {product: exchange-server}, cluster: {service: veritas-cluster-server}, nodes: [{os: {release: windows-server-2003}}], hardware: {catalog_listing: cluster-system}}
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008}}], hardware: {catalog_listing: cluster-system}}

  - id: kb309395.no-load-balancing
    kind: statement
    says: Server clusters are computers that run the Microsoft Cluster service; the term does not include Network Load Balancing.
    section: Summary
    words: not Network Load Balancing (NLB) or Windows Load Balancing Service (WLBS)
    asked:
      - Server cluster vs NLB definition
      - Does the cluster HCL policy apply to Network Load Balancing?
      - We run a WLBS web farm, does it count as a server cluster?
      - What does Microsoft mean by server clusters, only MSCS?

  - id: kb309395.geo-category
    kind: statement
    says: Geographically dispersed cluster solutions are a category of the cluster list.
    section: Summary
    words: filter the search results by category, such as geographically dispersed cluster solutions
    applies: {some: {nodes: {nodes.os.release: {below: windows-server-2008}}}}
    asked:
      - Geocluster category in the Windows Server Catalog
      - Are multi-site solutions included in the cluster HCL?
      - I am looking for qualified stretch clusters, which section lists them?
      - Where in the catalog are geographically dispersed systems found?

  - id: kb309395.windows-2008-not-listed
    kind: statement
    says: Cluster solutions for Windows Server 2008 are not listed in the catalog.
    section: Summary
    words: Windows Server 2008 Cluster solutions will not be listed
    applies: {some: {nodes: {nodes.os.release: windows-server-2008}}}
    asked:
      - Windows Server 2008 cluster HCL
      - Does the catalog list 2008 cluster solutions?
      - I cannot find our Windows 2008 cluster in the Windows Server Catalog, why?
      - Is there still a compatibility list of whole clusters for Win2k8?
