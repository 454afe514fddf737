document: clustering-overview-of-2008

applies: {all: [{cluster.service: mscs}, {not: {workload.product: exchange-server}}, {some: {nodes: {nodes.os.release: windows-server-2008}}}]}

clauses:
  - id: clustering-overview-of-2008.editions
    kind: requirement
    says: Windows Server 2008 Standard and Web do not include Failover Clustering.
    section: last paragraph
    words: It is not included in Windows Server 2008 Standard
    level_words: "[the feature is not available in these editions]"
    applies: {some: {nodes: {nodes.os.edition: [standard, web]}}}
    requires: {not: {some: {nodes: {nodes.os.release: windows-server-2008, nodes.os.edition: [standard, web]}}}}
    caps: not-supported
    why: These editions do not have the feature.
    failed: This edition of Windows Server 2008 does not include Failover Clustering.
    fix: Use the Enterprise or the Datacenter edition.
    stance: not-allowed
    asked:
      - Windows 2008 Standard failover clustering
      - Can Windows Web Server 2008 be a cluster node?
      - I cannot find the clustering feature on Server 2008 Standard, do I need Enterprise?
      - Which W2K8 SKUs lack MSCS?
    examples:
      holds:
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008, edition: enterprise}}, {os: {release: windows-server-2012, edition: standard}}]}
      fails:
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008, edition: standard}}, {os: {release: windows-server-2012, edition: datacenter}}]}
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008, edition: web}}]}
      unknown:
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008}}]}
      not-applicable:
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008, edition: enterprise}}]}
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2012, edition: standard}}]}
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008, edition: standard}}]}
        - {workload: {product: other}, cluster: {service: lifekeeper}, nodes: [{os: {release: windows-server-2008, edition: standard}}]}
