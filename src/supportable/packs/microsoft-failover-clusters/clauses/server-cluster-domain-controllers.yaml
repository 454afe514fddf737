document: server-cluster-domain-controllers

applies: {all: [{cluster.service: mscs}, {not: {workload.product: [exchange-server, sql-server]}}, {some: {nodes: {nodes.os.release: [windows-server-2003, windows-server-2003-r2]}}}]}

clauses:
  - id: server-cluster-domain-controllers.both-of-two
    kind: requirement
    says: In a two-node Windows Server 2003 cluster, either both nodes are domain controllers or neither is.
    section: guidelines
    words: both nodes must be domain controllers
    applies: {count: {nodes: {at_most: 2}}}
    requires: {any: [{every: {nodes: {nodes.domain_role: domain-controller}}}, {every: {nodes: {nodes.domain_role: {is_not: domain-controller}}}}]}
    caps: not-as-asked
    why: The page says "must" and gives no support level.
    failed: Some nodes are domain controllers and others are not.
    fix: Make all nodes member servers.
    asked:
      - 2003 cluster with one DC node
      - Can only one of two Windows Server 2003 nodes be a domain controller?
      - We ran dcpromo on node A of our MSCS pair, must node B follow?
      - May a W2K3 cluster mix a DC and a member server?
    examples:
      holds:
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2003}, domain_role: domain-controller}, {os: {release: windows-server-2003}, domain_role: domain-controller}]}
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2003-r2}, domain_role: member-server}, {os: {release: windows-server-2008}, domain_role: member-server}]}
      fails:
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2003}, domain_role: domain-controller}, {os: {release: windows-server-2003}, domain_role: member-server}]}
      unknown:
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2003}, domain_role: domain-controller}, {}]}
      not-applicable:
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2003}}, {}, {}]}
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008}}]}
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2003}}]}
        - {workload: {product: sql-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2003}}]}
        - {workload: {product: other}, cluster: {service: lifekeeper}, nodes: [{os: {release: windows-server-2003}}]}
