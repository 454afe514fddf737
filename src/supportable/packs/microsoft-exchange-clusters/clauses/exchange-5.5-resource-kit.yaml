document: exchange-5.5-resource-kit

applies: {workload.product: exchange-server, workload.release: "5.5", cluster.service: mscs}

clauses:
  - id: exchange-5.5-resource-kit.enterprise-edition
    kind: requirement
    says: Clustering is supported only in the Enterprise Edition of Exchange 5.5.
    section: Clustering
    words: Clustering is supported only in the Microsoft Exchange Server Enterprise Edition
    requires: {workload.edition: enterprise}
    caps: not-supported
    failed: Exchange 5.5 is not running the Enterprise Edition, which a cluster needs.
    fix: Install the Enterprise Edition of Exchange 5.5.
    why: The sentence supports one edition only. KB 810986 names no edition of Exchange 5.5.
    asked:
      - Exchange 5.5 edition for clustering
      - Can Exchange 5.5 Standard be clustered?
      - We have a regular 5.5 license and want failover, must we upgrade?
      - Which 5.5 SKU runs on MSCS?
    examples:
      holds:
        - {workload: {product: exchange-server, release: "5.5", edition: enterprise}, cluster: {service: mscs}}
      fails:
        - {workload: {product: exchange-server, release: "5.5", edition: standard}, cluster: {service: mscs}}
      unknown:
        - {workload: {product: exchange-server, release: "5.5"}, cluster: {service: mscs}}
      not-applicable:
        - {workload: {product: other, release: "5.5", edition: enterprise}, cluster: {service: mscs}}
        - {workload: {product: exchange-server, release: "2000", edition: enterprise}, cluster: {service: mscs}}
        - {workload: {product: exchange-server, release: "5.5", edition: enterprise}, cluster: {service: veritas-cluster-server}}

  - id: exchange-5.5-resource-kit.unsupported-components
    kind: statement
    says: Some Exchange components are not supported in a cluster; the list is missing from the copy that was read.
    section: Clustering
    words: components are not supported in a cluster environment
    asked:
      - Exchange 5.5 components unsupported on a cluster
      - Do all Exchange 5.5 connectors work when clustered?
      - We want to add a gateway service to our 5.5 cluster, might it be excluded?
      - Are some 5.5 features unavailable under MSCS?

  - id: exchange-5.5-resource-kit.cluster-server-1.0
    kind: statement
    says: Exchange 5.5 Enterprise Edition is designed for Microsoft Cluster Server 1.0.
    section: Clustering
    words: provide support for Microsoft Cluster Server version 1.0
    asked:
      - Exchange 5.5 MSCS version compatibility
      - Does Exchange 5.5 work with Wolfpack?
      - We are rebuilding an old 5.5 Enterprise cluster, which cluster software was it designed for?
      - Which release of Microsoft clustering does 5.5 target?
