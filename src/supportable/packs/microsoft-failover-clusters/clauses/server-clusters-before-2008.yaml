document: server-clusters-before-2008

applies: {all: [{cluster.service: mscs}, {not: {workload.product: exchange-server}}, {some: {nodes: {nodes.os.release: {below: windows-server-2008}}}}]}

clauses:
  - id: server-clusters-before-2008.listed-as-cluster
    kind: requirement
    says: Before Windows Server 2008, the hardware is listed as a cluster, on the Cluster HCL or in the cluster part of the Windows Server Catalog.
    section: Summary
    words: supports only server clusters on hardware that is listed
    requires: {hardware.catalog_listing: [cluster-system, geo-cluster-system]}
    caps: not-supported
    why: The sentence supports only listed clusters. Only the beginning of the article could be read; a less strict rule for others may be in the rest.
    failed: The hardware is not listed as a cluster.
    fix: Move the cluster to hardware that is listed as a complete cluster.
    asked:
      - Windows 2003 cluster HCL
      - Is a 2003 cluster supported if the parts are only certified individually?
      - We assembled an MSCS from our own servers and SAN, will Microsoft support it?
      - Did Windows 2000 clusters have to be a qualified complete solution?
    examples:
      holds:
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2003-r2}}, {os: {release: windows-server-2008}}], hardware: {catalog_listing: cluster-system}}
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-2000}}], hardware: {catalog_listing: geo-cluster-system}}
      fails:
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2003}}], hardware: {catalog_listing: components-only}}
        - {workload: {product: sql-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2003}}], hardware: {catalog_listing: none}}
      unknown:
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2003}}]}
      not-applicable:
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2003}}], hardware: {catalog_listing: none}}
        - {workload: {product: other}, cluster: {service: lifekeeper}, nodes: [{os: {release: windows-server-2003}}], hardware: {catalog_listing: none}}
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008}}], hardware: {catalog_listing: none}}
