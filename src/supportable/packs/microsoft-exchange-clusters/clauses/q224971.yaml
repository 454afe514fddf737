document: Q224971

# "Applies to" names Windows NT Server 4.0 Enterprise Edition, Windows 2000 Advanced Server and Datacenter Server.
applies: {workload.product: exchange-server, cluster.service: mscs}

clauses:
  - id: q224971.validated-and-listed
    kind: requirement
    says: Cluster Server is supported only on a complete configuration that was validated and listed as a whole.
    section: opening
    words: supports Cluster Server only when it is used on a validated, listed
    applies: {some: {nodes: {nodes.os.release: {at_most: windows-2000}}}}
    requires: {hardware.catalog_listing: [cluster-system, geo-cluster-system]}
    caps: not-supported
    failed: The configuration is not listed as a complete cluster.
    fix: Move to a configuration from the Cluster HCL.
    why: The sentence supports listed configurations only, which leaves no support for the others.
    asked:
      - NT 4.0 MSCS validated configuration
      - Is a self-built Microsoft Cluster Server supported?
      - We swapped the controller in our listed NT cluster, is it still a supported configuration?
      - Must the entire Wolfpack system be on the HCL?
    examples:
      holds:
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-nt-4.0}}], hardware: {catalog_listing: cluster-system}}
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-2000}}], hardware: {catalog_listing: geo-cluster-system}}
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-nt-4.0}}, {os: {release: windows-server-2003}}], hardware: {catalog_listing: cluster-system}}
      fails:
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-2000}}], hardware: {catalog_listing: components-only}}
      unknown:
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-2000}}]}
      not-applicable:
        - {workload: {product: sql-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-nt-4.0}}], hardware: {catalog_listing: cluster-system}}
        - {workload: {product: exchange-server}, cluster: {service: veritas-cluster-server}, nodes: [{os: {release: windows-nt-4.0}}], hardware: {catalog_listing: cluster-system}}
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2003}}], hardware: {catalog_listing: cluster-system}}

  - id: q224971.nt-enterprise-edition
    kind: requirement
    says: On Windows NT 4.0 the cluster service comes with the Enterprise Edition.
    section: opening
    words: Windows NT Server 4.0, Enterprise Edition, contains Microsoft Cluster Server (MSCS)
    applies: {some: {nodes: {nodes.os.release: windows-nt-4.0}}}
    requires: {every: {nodes: {any: [{nodes.os.release: {is_not: windows-nt-4.0}}, {nodes.os.edition: enterprise}]}}}
    caps: requirement-not-met
    failed: "Windows NT 4.0 is not the Enterprise Edition[: {nodes}]."
    fix: Install Windows NT Server 4.0, Enterprise Edition.
    why: The document names the edition that has the cluster service and no support level for another one; KB 810986 names no edition of Windows NT at all.
    asked:
      - NT 4.0 edition for clustering
      - Does regular NT4 Server include MSCS?
      - I cannot find Cluster Server on my Windows NT CD, which version has it?
      - Do I need NTS/E for Wolfpack?
    examples:
      holds:
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-nt-4.0, edition: enterprise}}]}
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-nt-4.0, edition: enterprise}}, {os: {release: windows-2000, edition: advanced-server}}]}
      fails:
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-nt-4.0, edition: standard}}]}
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-nt-4.0, edition: enterprise}}, {os: {release: windows-nt-4.0, edition: standard}}]}
      unknown:
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-nt-4.0}}]}
      not-applicable:
        - {workload: {product: sql-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-nt-4.0, edition: enterprise}}]}
        - {workload: {product: exchange-server}, cluster: {service: veritas-cluster-server}, nodes: [{os: {release: windows-nt-4.0, edition: enterprise}}]}
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-2000, edition: enterprise}}]}

  - id: q224971.parts-make-no-system
    kind: statement
    says: Individually approved components do not make an approved cluster.
    section: opening
    words: assembly of approved components does not make a system compatible
    applies: {some: {nodes: {nodes.os.release: {at_most: windows-2000}}}}
    asked:
      - Individually certified cluster components in MSCS
      - Do HCL-listed parts make a certified cluster?
      - Server, SCSI adapter and array are each approved, is the combination approved too?
      - Can I mix and match qualified components for MSCS?

  - id: q224971.most-important-criterion
    kind: statement
    says: The most important criterion for cluster hardware is that it is on the cluster list.
    section: opening
    words: The most important criterion for cluster server hardware
    applies: {some: {nodes: {nodes.os.release: {at_most: windows-2000}}}}
    asked:
      - Choosing MSCS hardware for a cluster
      - Is HCL listing the main thing when buying cluster servers?
      - We are shopping for an NT cluster, what should we check first?
      - What matters most in selecting Cluster Server equipment?
