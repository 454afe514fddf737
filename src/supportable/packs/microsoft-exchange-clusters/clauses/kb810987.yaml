document: KB810987

# The document speaks of the cluster service of Windows NT 4.0 and Windows 2000 only; it is older than KB 810986.
applies:
  all:
    - {workload.product: exchange-server}
    - {some: {nodes: {nodes.os.release: {at_most: windows-2000}}}}

clauses:
  - id: kb810987.listed-in-cluster-category
    kind: requirement
    says: An Exchange cluster that is not listed in the cluster category of the HCL is unsupported; troubleshooting information is offered on request, without a guarantee.
    section: Clusters That Are Not Listed on the HCL in the Cluster Category
    words: is not listed on the HCL in the Cluster category
    level_words: the cluster solution is unsupported
    applies: {cluster.service: mscs}
    requires: {hardware.catalog_listing: [cluster-system, geo-cluster-system]}
    caps: unsupported-with-information
    failed: The hardware is not listed in the cluster category of the HCL.
    fix: Ask its vendor first, and move to a listed cluster.
    why: The document uses the word unsupported for this and adds information on request. It covers third-party cluster services in a separate sentence.
    asked:
      - Exchange cluster not on the HCL
      - Is Exchange on an unlisted NT 4.0 or Windows 2000 cluster supported?
      - Our servers appear in the HCL but not under Cluster, does that matter?
      - What is the support status of a home-made Exchange 5.5 cluster?
    examples:
      holds:
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-nt-4.0}}], hardware: {catalog_listing: cluster-system}}
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-2000}}], hardware: {catalog_listing: geo-cluster-system}}
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-nt-4.0}}, {os: {release: windows-server-2003}}], hardware: {catalog_listing: cluster-system}}
      fails:
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-2000}}], hardware: {catalog_listing: none}}
      unknown:
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-2000}}]}
      not-applicable:
        - {workload: {product: sql-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-nt-4.0}}], hardware: {catalog_listing: cluster-system}}
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2003}}], hardware: {catalog_listing: cluster-system}}
        - {workload: {product: exchange-server}, cluster: {service: veritas-cluster-server}, nodes: [{os: {release: windows-nt-4.0}}], hardware: {catalog_listing: cluster-system}}

  - id: kb810987.own-cluster-service
    kind: requirement
    says: With a third-party clustering product, the customer must contact its provider for Exchange support issues.
    section: More information
    words: you must contact the third-party provider of those products for support issues
    applies: {cluster.service: {present: true, is_not: mscs}}
    requires: never
    caps: contact-the-provider
    failed: The cluster software is from another provider, and Microsoft refers you to that provider for help.
    fix: Contact that provider, or move Exchange to Microsoft's cluster service.
    why: The document refers the customer to the other provider and promises no help from Microsoft.
    yields_to:
      - clause: kb810986.own-cluster-service
        rule: later-document
        why: KB 810986 mentions Exchange 2007 SP1 and promises to try to help; KB 810987 refers to Windows NT 4.0 and Windows 2000 only.
    asked:
      - Exchange 5.5 or 2000 on non-Microsoft clustering
      - Does Microsoft support Exchange on Legato or Vinca clusters?
      - We run NT 4.0 with another company's failover product, will Microsoft send us away?
      - Is old Exchange covered when the cluster is not MSCS?
      - Who handles Exchange problems on a third-party Windows 2000 cluster?
    examples:
      fails:
        - {workload: {product: exchange-server}, cluster: {service: veritas-cluster-server}, nodes: [{os: {release: windows-2000}}]}
        - {workload: {product: exchange-server}, cluster: {service: veritas-cluster-server}, nodes: [{os: {release: windows-nt-4.0}}]}
        - {workload: {product: exchange-server}, cluster: {service: veritas-cluster-server}, nodes: [{os: {release: windows-2000}}, {os: {release: windows-server-2003}}]}
      unknown:
        - {workload: {product: exchange-server}, nodes: [{os: {release: windows-2000}}]}
      not-applicable:
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-2000}}]}
        - {workload: {product: exchange-server}, cluster: none, nodes: [{os: {release: windows-2000}}]}
        - {workload: {product: sql-server}, cluster: {service: veritas-cluster-server}, nodes: [{os: {release: windows-2000}}]}
        - {workload: {product: exchange-server}, cluster: {service: veritas-cluster-server}, nodes: [{os: {release: windows-server-2003}}]}

  - id: kb810987.contact-provider
    kind: duty
    component: [cluster-service]
    party: customer
    modality: must
    act: engage-vendor
    when: [case-open]
    says: must contact the provider of the clustering product for support issues about this Exchange installation
    brief: For support of this Exchange installation you must contact {maker}.
    section: More information
    words: you must contact the third-party provider of those products for support issues
    applies: {cluster.service: {present: true, is_not: mscs}}
    yields_to:
      - clause: kb810986.help-with-exchange-issues
        rule: later-document
        why: KB 810986 is the later document and says that Microsoft will try to help first.
    asked:
      - Whom to call for Exchange on a third-party cluster
      - Must I phone the clustering vendor even for an Exchange problem?
      - Our Exchange 5.5 store crashed on Co-StandbyServer, where do we open the ticket?
      - Is the failover software supplier the contact for Exchange 2000 issues?
      - Where do I direct an NT customer who uses another cluster product?
      - Who supports our Exchange installation on another company's clustering product?
      - Must Exchange support questions go to the provider of the cluster software?
      - Do we ring the failover supplier instead of Microsoft about our old Exchange server?
      - Where do we turn when Exchange 5.5 fails on non-Microsoft clustering?
      - Is the clustering provider our help desk for this mail installation?
      - Which company should we get in touch with about Exchange on their clusterware?

  - id: kb810987.information-on-request
    kind: duty
    party: support-provider
    modality: will-try
    act: give-troubleshooting-information
    when: [information-requested]
    says: offers troubleshooting information on request for a cluster that is not listed
    section: Clusters That Are Not Listed on the HCL in the Cluster Category
    words: Microsoft PSS offers troubleshooting information on request
    applies: {cluster.service: mscs, hardware.catalog_listing: {none_of: [cluster-system, geo-cluster-system]}}
    asked:
      - Troubleshooting tips for an unlisted cluster
      - Will Microsoft give any help if our Exchange cluster is not on the HCL?
      - Our hardware is unsupported, can we at least ask for pointers?
      - What does support offer for non-HCL clusters?
      - May I send diagnostic articles to a customer with uncertified cluster hardware?
      - Can Microsoft at least send troubleshooting advice for an unlisted Exchange cluster?
      - What can we ask for when our cluster is missing from the hardware list?
      - Will support share hints or documentation for a non-HCL cluster?
      - Do we have to request guidance explicitly for an uncertified mail cluster?
      - May I give diagnostic suggestions to a customer whose cluster is not listed?
      - Is any self-help material offered for clusters off the compatibility list?

  - id: kb810987.ask-the-hardware-vendor-first
    kind: duty
    party: customer
    modality: must
    act: contact-hardware-vendor
    when: [case-open]
    says: must first ask the hardware vendor whether this cluster, which is not listed, can be supported
    section: Clusters That Are Not Listed on the HCL in the Cluster Category
    words: Before you start any troubleshooting steps, contact the Original Equipment Manufacturer (OEM)
    applies: {cluster.service: mscs, hardware.catalog_listing: {none_of: [cluster-system, geo-cluster-system]}}
    asked:
      - First contact for a non-HCL Exchange cluster
      - Should I ask the OEM before calling Microsoft?
      - Our Compaq cluster is not listed, who can say whether it is supportable?
      - Do we have to check with the server manufacturer first?
      - What is the first step for a customer with unlisted cluster hardware?
      - Our Exchange cluster is not on the HCL; whom do we ask first?
      - Must we check with the server manufacturer whether our unlisted cluster can be supported?
      - Microsoft told us to start with Dell because the cluster is not listed; right?
      - Do I ring the hardware maker about a cluster missing from the list?
      - Should the customer consult their equipment supplier first about an uncertified cluster?
      - What is step one when our mail cluster hardware is off the list?

  - id: kb810987.no-guarantee
    kind: statement
    says: There is no guarantee that a resolution is found for a cluster that is not listed.
    section: Clusters That Are Not Listed on the HCL in the Cluster Category
    words: does not guarantee that a resolution can be found for non-HCL clusters
    applies: {cluster.service: mscs, hardware.catalog_listing: {none_of: [cluster-system, geo-cluster-system]}}
    stance: process
    asked:
      - Guaranteed fix on a non-HCL cluster?
      - Does Microsoft promise to solve problems on an unlisted Exchange cluster?
      - We opened a case on uncertified hardware, could it end unresolved?
      - Is there any commitment to a solution when the cluster is off the list?
      - What outcome should I tell a customer with unlisted hardware to expect?
      - Is a solution assured when our Exchange cluster is not on the list?
      - Might Microsoft never fix our problem on unlisted cluster hardware?
      - Can we count on a resolution for a non-HCL cluster?
      - Does support commit to an outcome on an uncertified mail cluster?
      - Could we come away empty-handed because our cluster is not listed?
      - May I promise the customer a cure although their cluster is off the HCL?

  - id: kb810987.see-server-cluster-policy
    kind: include
    documents: [KB309395]
    says: A supported Exchange cluster also meets the support policy for server clusters.
    section: More information
    words: must also follow the Microsoft support policy for server clusters
    applies: {cluster.service: mscs}
    asked:
      - Does the general server cluster policy also apply to Exchange on NT and Windows 2000?
      - Which other support policy must an Exchange cluster meet?
