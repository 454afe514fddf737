document: KB958383

# The article follows KB 810986, for Forefront Security for Exchange Server beside Exchange.
applies: {workload.product: exchange-server, workload.forefront_security: true}

clauses:
  - id: kb958383.own-cluster-service
    kind: requirement
    says: Forefront Security for Exchange Server is supported with Exchange on the Windows Cluster service.
    section: More information
    words: supports Forefront Security for Exchange Server together with Exchange Server clustering
    applies: {cluster.service: {present: true}}
    requires: {cluster.service: mscs}
    caps: will-try-to-help
    failed: Forefront Security for Exchange runs on {cluster.service}.
    fix: Move Exchange to the Windows cluster service, or remove Forefront Security.
    why: With another cluster service the article promises to try to help.
    stance: limited
    asked:
      - Forefront for Exchange cluster support
      - Is Forefront Security supported on Veritas Cluster Server?
      - We want FSE antivirus on our clustered mailbox servers, which cluster software is OK?
      - Does Forefront work with Exchange on MSCS?
    examples:
      holds:
        - {workload: {product: exchange-server, forefront_security: true}, cluster: {service: mscs}}
      fails:
        - {workload: {product: exchange-server, forefront_security: true}, cluster: {service: veritas-cluster-server}}
      unknown:
        - {workload: {forefront_security: true}, cluster: {service: mscs}}
      not-applicable:
        - {workload: {product: exchange-server, forefront_security: false}, cluster: {service: mscs}}
        - {workload: {product: exchange-server, forefront_security: true}, cluster: {service: none}}

  - id: kb958383.hardware-listed-as-cluster
    kind: requirement
    says: To be fully supported, the hardware must have passed Windows Catalog testing as a cluster system.
    section: More information
    words: hardware that has passed Windows Catalog testing as a cluster system
    # Clusters of Windows Server 2008 are not listed any more (KB 309395).
    applies: {all: [{cluster.service: mscs}, {some: {nodes: {nodes.os.release: {below: windows-server-2008}}}}]}
    requires: {hardware.catalog_listing: [cluster-system, geo-cluster-system]}
    caps: short-of-fully-supported
    failed: The hardware is not listed as a cluster system.
    fix: Move the cluster to hardware that the Windows Server Catalog lists as a complete cluster.
    why: The sentence reserves "fully supported" for listed systems and says nothing about the others.
    asked:
      - Forefront cluster hardware requirement for support
      - Must hardware be catalog-listed for full Forefront support?
      - Our FSE cluster runs on servers not on the cluster HCL, does that matter?
      - Does Forefront Security for Exchange need a certified cluster system?
    examples:
      holds:
        - {workload: {product: exchange-server, forefront_security: true}, cluster: {service: mscs}, hardware: {catalog_listing: cluster-system}, nodes: [{os: {release: windows-server-2003}}]}
        - {workload: {product: exchange-server, forefront_security: true}, cluster: {service: mscs}, hardware: {catalog_listing: cluster-system}, nodes: [{os: {release: windows-server-2003-r2}}]}
        - {workload: {product: exchange-server, forefront_security: true}, cluster: {service: mscs}, hardware: {catalog_listing: cluster-system}, nodes: [{os: {release: windows-server-2003}}, {os: {release: windows-server-2008}}]}
        - {workload: {product: exchange-server, forefront_security: true}, cluster: {service: mscs}, hardware: {catalog_listing: geo-cluster-system}, nodes: [{os: {release: windows-server-2003}}]}
      fails:
        - {workload: {product: exchange-server, forefront_security: true}, cluster: {service: mscs}, hardware: {catalog_listing: components-only}, nodes: [{os: {release: windows-server-2003}}]}
      unknown:
        - {workload: {forefront_security: true}, cluster: {service: mscs}, hardware: {catalog_listing: cluster-system}, nodes: [{os: {release: windows-server-2003}}]}
      not-applicable:
        - {workload: {product: exchange-server, forefront_security: false}, cluster: {service: mscs}, hardware: {catalog_listing: cluster-system}, nodes: [{os: {release: windows-server-2003}}]}
        - {workload: {product: exchange-server, forefront_security: true}, cluster: {service: lifekeeper}, hardware: {catalog_listing: cluster-system}, nodes: [{os: {release: windows-server-2003}}]}
        - {workload: {product: exchange-server, forefront_security: true}, cluster: {service: mscs}, hardware: {catalog_listing: cluster-system}, nodes: [{os: {release: windows-server-2008}}]}

  - id: kb958383.own-cluster-service-recommended
    kind: recommendation
    says: The Windows Cluster service is recommended for Exchange with Forefront Security.
    section: More information
    words: we recommend customers use the MSCS environment
    applies: {cluster.service: {present: true}}
    requires: {cluster.service: mscs}
    asked:
      - Best cluster software for Forefront
      - Should we choose MSCS over VCS for Exchange with Forefront?
      - We are designing a mail cluster with FSE scanning, what does Microsoft suggest?
      - Is native Windows clustering preferred for Forefront Security?
    examples:
      holds:
        - {workload: {product: exchange-server, forefront_security: true}, cluster: {service: mscs}}
      fails:
        - {workload: {product: exchange-server, forefront_security: true}, cluster: {service: lifekeeper}}
      unknown:
        - {workload: {product: exchange-server, forefront_security: true}}

  - id: kb958383.try-to-help
    kind: duty
    component: [cluster-service]
    party: support-provider
    modality: will-try
    act: help-troubleshoot-forefront
    when: [issue-related-to-workload]
    until: [incompatibility-believed]
    says: tries to help with a Forefront-related issue until an incompatibility with the cluster service is reasonably believed to be its cause
    brief: Microsoft will try to help with Forefront until an incompatibility with {component} is reasonably believed to be the cause.
    section: More information
    words: CSS will try to help a customer troubleshoot
    applies: {cluster.service: {present: true, is_not: mscs}}
    asked:
      - Best-effort Forefront help on a third-party cluster
      - Will Microsoft troubleshoot Forefront running on VCS?
      - FSE scan jobs fail on our non-Microsoft cluster, can we open a case?
      - At what point does Forefront support stop and blame the cluster software?
      - Do I take a Forefront ticket from a customer with another clustering product?
      - Can we get help with Forefront although we use LifeKeeper?
      - How long will Microsoft keep working a Forefront case on other clusterware?
      - Will support turn away our Forefront ticket because of Veritas?
      - When does Microsoft give up on Forefront under a third-party cluster?
      - Forefront stopped scanning on our non-Microsoft clustering; will anyone look at it?
      - Should I assist with a Forefront error while no cluster incompatibility is suspected?

  - id: kb958383.not-tested
    kind: statement
    says: Microsoft has not tested Forefront completely with other cluster services and does not intend to.
    section: More information
    words: have not performed and we do not intend to perform complete testing
    applies: {cluster.service: {present: true, is_not: mscs}}
    stance: process
    asked:
      - Forefront testing on third-party clusters
      - Has Microsoft tested Forefront with Veritas Cluster Server?
      - We are waiting for FSE to be verified on our cluster product, is that planned?
      - Will Forefront ever be tried on non-Microsoft clustering?
      - How complete was Forefront QA outside MSCS?
      - Has Forefront been fully tried on other vendors' cluster services?
      - Does Microsoft intend to test Forefront with LifeKeeper one day?
      - Is Forefront on non-Microsoft clustering an unverified combination?
      - Did Microsoft's QA check Forefront thoroughly under VCS?
      - Is third-party cluster testing on the Forefront roadmap?
      - Can we assume Microsoft vetted Forefront with our failover software?

  - id: kb958383.no-certification-program
    kind: statement
    says: There is no certification programme for such solutions, and nothing is said about how they perform.
    section: More information
    words: hardware or application certification program is not available for these solutions
    applies: {cluster.service: {present: true, is_not: mscs}}
    stance: process
    asked:
      - Forefront third-party cluster certification program
      - Is any non-Microsoft cluster certified for Forefront?
      - Our vendor claims approval for FSE, does such a program exist?
      - Does Microsoft publish Forefront performance figures on VCS?
      - Can a clustering product be qualified for Forefront Security for Exchange?
      - Is there an approved list of cluster products for Forefront?
      - Can a failover vendor earn a Microsoft logo for Forefront?
      - Does Microsoft say how fast Forefront runs on Veritas?
      - Has Microsoft endorsed or accredited LifeKeeper for Forefront?
      - Are there performance figures for Forefront on third-party clusters?
      - Will Microsoft sign off on our clusterware as qualified for Forefront?
