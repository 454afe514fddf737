document: exchange-2007-help-scc-on-windows-2008

# KB 810986 is older than SP2 and SP3 of Exchange 2007. "Applies to" of this page names SP1 to SP3.
applies: {workload.product: exchange-server, workload.release: "2007", workload.service_pack: {at_least: 2}, cluster.service: mscs}

clauses:
  - id: exchange-2007-help.later-service-packs
    kind: requirement
    says: Exchange 2007 Enterprise with SP2 or SP3 runs in clusters on the same Windows releases as SP1.
    section: title and "Applies to"
    words: Installing a Single Copy Cluster on Windows Server 2008
    requires: {every: {nodes: {any: [{nodes.os.release: windows-server-2008-r2, in_matrix: exchange-2007-help.later-service-packs-on-2008-r2}, {in_matrix: exchange-2007-help.later-service-packs}]}}}
    answers: [product-on-system]
    caps: requirement-not-met
    failed: "This edition of {workload.release} or of Windows is not the one that a cluster needs[: {nodes.os.release}]."
    fix: Use the Enterprise Edition of Exchange, on Windows Server 2003 Enterprise or Datacenter Edition or on Windows Server 2008.
    why: KB 810986 is older than these service packs; this page is for SP1 to SP3 and gives no support level for other systems, so the level is limited, not unsupported. Windows Server 2008 R2 is disputed for SP3, and left open.
    stance: information
    asked:
      - Exchange 2007 SP3 cluster operating systems
      - Can Exchange 2007 SP2 be clustered on Windows 2008?
      - We are moving our CCR from SP1 to SP3, can the OS stay?
      - Do later service packs change which Windows versions the nodes can run?
    examples:
      holds:
        - {workload: {product: exchange-server, release: "2007", service_pack: 2, edition: enterprise}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2003, edition: enterprise}}]}
        - {workload: {product: exchange-server, release: "2007", service_pack: 3, edition: enterprise}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2003, edition: datacenter}}]}
        - {workload: {product: exchange-server, release: "2007", service_pack: 3, edition: enterprise}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008}}, {os: {release: windows-server-2008}}]}
      fails:
        - {workload: {product: exchange-server, release: "2007", service_pack: 2, edition: enterprise}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2003, edition: standard}}]}
        - {workload: {product: exchange-server, release: "2007", service_pack: 3, edition: standard}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2003, edition: enterprise}}]}
        - {workload: {product: exchange-server, release: "2007", service_pack: 3, edition: standard}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008}}]}
        - {workload: {product: exchange-server, release: "2007", service_pack: 3, edition: enterprise}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008}}, {os: {release: windows-server-2012}}]}
        - {workload: {product: exchange-server, release: "2007", service_pack: 2, edition: enterprise}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008-r2}}]}
      unknown:
        - {workload: {product: exchange-server, release: "2007", service_pack: 3, edition: enterprise}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008-r2}}]}
        - {workload: {product: exchange-server, release: "2007", service_pack: 2, edition: enterprise}, cluster: {service: mscs}, nodes: [{}]}
      not-applicable:
        - {workload: {product: exchange-server, release: "2007", service_pack: 1, edition: enterprise}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2003, edition: enterprise}}]}
        - {workload: {product: other, release: "2007", service_pack: 3, edition: enterprise}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008}}]}
        - {workload: {product: exchange-server, release: "2010", service_pack: 3, edition: enterprise}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008}}]}
        - {workload: {product: exchange-server, release: "2007", service_pack: 3, edition: enterprise}, cluster: {service: veritas-cluster-server}, nodes: [{os: {release: windows-server-2008}}]}
