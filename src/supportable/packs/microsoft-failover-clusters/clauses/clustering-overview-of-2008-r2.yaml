document: clustering-overview-of-2008-r2

applies: {all: [{cluster.service: mscs}, {not: {workload.product: exchange-server}}, {some: {nodes: {nodes.os.release: windows-server-2008-r2}}}]}

clauses:
  - id: clustering-overview-of-2008-r2.editions
    kind: requirement
    says: Windows Server 2008 R2 Standard and Web do not include Failover Clustering.
    section: last paragraph
    words: is not included in Windows Server 2008 R2 Standard
    level_words: "[the feature is not available in these editions]"
    applies: {some: {nodes: {nodes.os.edition: [standard, web]}}}
    requires: {not: {some: {nodes: {nodes.os.release: windows-server-2008-r2, nodes.os.edition: [standard, web]}}}}
    caps: not-supported
    why: These editions do not have the feature.
    failed: This edition of Windows Server 2008 R2 does not include Failover Clustering.
    fix: Use the Enterprise or the Datacenter edition.
    stance: not-allowed
    asked:
      - 2008 R2 Standard failover clustering
      - Do I need Enterprise edition to cluster Windows Server 2008 R2?
      - The clustering feature is missing in Server Manager on 2008 R2 Standard, why?
      - Which W2K8 R2 SKUs lack WSFC?
    examples:
      holds:
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008-r2, edition: enterprise}}, {os: {release: windows-server-2012, edition: standard}}]}
      fails:
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008-r2, edition: standard}}, {os: {release: windows-server-2012, edition: datacenter}}]}
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008-r2, edition: web}}]}
      unknown:
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008-r2}}]}
      not-applicable:
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008-r2, edition: enterprise}}]}
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2012, edition: standard}}]}
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008-r2, edition: standard}}]}
        - {workload: {product: other}, cluster: {service: lifekeeper}, nodes: [{os: {release: windows-server-2008-r2, edition: standard}}]}
