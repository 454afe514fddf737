document: server-cluster-requirements

# For Exchange the pack microsoft-exchange-clusters has the same page.
applies: {all: [{cluster.service: mscs}, {not: {workload.product: exchange-server}}, {some: {nodes: {nodes.os.release: [windows-server-2003, windows-server-2003-r2]}}}]}

clauses:
  - id: server-cluster-requirements.32-or-64-bit
    kind: requirement
    says: A Windows Server 2003 cluster has either 32-bit nodes only or 64-bit nodes only.
    section: Can 32-bit servers and 64-bit servers be mixed in the same Server cluster?
    words: must contain all 32-bit servers or all 64-bit servers
    requires: {any: [{every: {nodes: {nodes.os.architecture: x86}}}, {every: {nodes: {nodes.os.architecture: [x64, itanium]}}}]}
    caps: not-as-asked
    why: The page says "must" and gives no support level for a mixed cluster. It does not mention two kinds of 64-bit nodes.
    failed: 32-bit and 64-bit nodes are mixed in one cluster.
    fix: Use nodes of one architecture and put the others into their own cluster.
    asked:
      - mix x86 and x64 in 2003 cluster
      - Can a 64-bit node join a 32-bit Windows Server 2003 cluster?
      - We want to migrate our MSCS to x64 one node at a time, possible?
      - Must W2K3 cluster servers share one CPU architecture?
    examples:
      holds:
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2003, architecture: x86}}, {os: {architecture: x86}}]}
        - {workload: {product: sql-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2003-r2, architecture: x64}}, {os: {release: windows-server-2008, architecture: itanium}}]}
      fails:
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2003, architecture: x86}}, {os: {release: windows-server-2003, architecture: x64}}]}
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2003, architecture: x86}}, {os: {release: windows-server-2003, architecture: itanium}}]}
      unknown:
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2003}}]}
      not-applicable:
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008}}]}
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2003}}]}
        - {workload: {product: other}, cluster: {service: lifekeeper}, nodes: [{os: {release: windows-server-2003}}]}
