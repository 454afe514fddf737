document: nodes-before-2012

applies: {all: [{cluster.service: mscs}, {not: {workload.product: exchange-server}}, {some: {nodes: {nodes.os.release: [windows-nt-4.0, windows-2000]}}}]}

clauses:
  - id: nodes-before-2012.most-before-2003
    kind: requirement
    says: A cluster has at most 2 nodes on Windows NT 4.0 and Windows 2000 Advanced Server, and 4 on Windows 2000 Datacenter Server.
    section: table
    words: the maximum number of nodes that are supported in a cluster
    requires: {any: [{count: {nodes: {at_most: 2}}}, {all: [{count: {nodes: {at_most: 4}}}, {every: {nodes: {nodes.os.release: windows-2000, nodes.os.edition: datacenter}}}]}]}
    caps: not-supported
    why: The table says how many nodes are supported.
    failed: The cluster has more nodes than its release of Windows supports.
    fix: Split it into smaller clusters.
    asked:
      - Windows 2000 cluster node limit
      - Can Windows 2000 Advanced Server have three cluster nodes?
      - We inherited an NT4 MSCS pair, can another server be added?
      - How large can a Win2K Datacenter cluster be?
    examples:
      holds:
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-nt-4.0}}, {os: {release: windows-server-2003}}]}
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-2000, edition: datacenter}}, {os: {release: windows-2000, edition: datacenter}}, {os: {release: windows-2000, edition: datacenter}}, {os: {release: windows-2000, edition: datacenter}}]}
      fails:
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-2000, edition: datacenter}}, {os: {release: windows-2000, edition: datacenter}}, {os: {release: windows-server-2003, edition: datacenter}}]}
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-2000, edition: datacenter}}, {os: {release: windows-2000, edition: datacenter}}, {os: {release: windows-2000, edition: advanced-server}}]}
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-2000, edition: datacenter}}, {os: {release: windows-2000, edition: datacenter}}, {os: {release: windows-2000, edition: datacenter}}, {os: {release: windows-2000, edition: datacenter}}, {os: {release: windows-2000, edition: datacenter}}]}
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-nt-4.0}}, {os: {release: windows-server-2003, edition: datacenter}}, {os: {release: windows-server-2003, edition: datacenter}}]}
      unknown:
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-2000}}, {}, {}]}
      not-applicable:
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2003}}]}
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-2000}}]}
        - {workload: {product: other}, cluster: {service: lifekeeper}, nodes: [{os: {release: windows-2000}}]}
