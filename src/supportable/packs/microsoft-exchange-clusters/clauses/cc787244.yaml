document: cc787244

applies: {workload.product: exchange-server, cluster.service: mscs}

clauses:
  - id: cc787244.two-nodes
    kind: requirement
    says: A cluster on Windows NT 4.0 Enterprise Edition or Windows 2000 Advanced Server has at most two nodes.
    section: How many servers can be clustered?
    words: Maximum number of servers
    applies: {some: {nodes: {any: [{nodes.os.release: windows-nt-4.0}, {nodes.os.release: windows-2000, nodes.os.edition: advanced-server}]}}}
    requires: {count: {nodes: {at_most: 2}}}
    caps: not-supported
    failed: The cluster has more than the two nodes that this Windows edition supports.
    fix: Reduce the cluster to two nodes, or use a Windows edition that supports larger clusters.
    why: This is a product limit.
    asked:
      - Windows 2000 Advanced Server node limit
      - Can an NT4 cluster have three nodes?
      - I cannot join a third server to our Win2k Advanced Server cluster, why?
      - How many machines does MSCS allow on NT 4.0 Enterprise?
    examples:
      holds:
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-nt-4.0}}, {os: {release: windows-nt-4.0}}]}
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-2000, edition: advanced-server}}, {os: {release: windows-2000, edition: advanced-server}}]}
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-2000}}, {os: {release: windows-nt-4.0}}]}
      fails:
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-nt-4.0}}, {os: {release: windows-nt-4.0}}, {os: {release: windows-nt-4.0}}]}
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-2000, edition: advanced-server}}, {os: {release: windows-2000, edition: advanced-server}}, {os: {release: windows-2000, edition: advanced-server}}]}
      unknown:
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: {partial: true, items: [{os: {release: windows-nt-4.0}}]}}
      not-applicable:
        - {workload: {product: sql-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-nt-4.0}}, {os: {release: windows-nt-4.0}}]}
        - {workload: {product: exchange-server}, cluster: {service: veritas-cluster-server}, nodes: [{os: {release: windows-nt-4.0}}, {os: {release: windows-nt-4.0}}]}
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2003}}, {os: {release: windows-server-2003}}]}
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-2000, edition: datacenter}}, {os: {release: windows-2000, edition: datacenter}}]}

  - id: cc787244.four-nodes
    kind: requirement
    says: A cluster on Windows 2000 Datacenter Server has at most four nodes.
    section: How many servers can be clustered?
    words: Maximum number of servers
    applies: {some: {nodes: {nodes.os.release: windows-2000, nodes.os.edition: datacenter}}}
    requires: {count: {nodes: {at_most: 4}}}
    caps: not-supported
    failed: The cluster has more than the four nodes that Windows 2000 Datacenter Server supports.
    fix: Reduce the cluster to four nodes.
    why: This is a product limit.
    asked:
      - Windows 2000 Datacenter maximum nodes
      - Can Win2k Datacenter cluster more than four servers?
      - We plan a fifth node on Windows 2000 Datacenter, is that possible?
      - How big can MSCS get on W2K Datacenter Edition?
    examples:
      holds:
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-2000, edition: datacenter}}, {os: {release: windows-2000, edition: datacenter}}, {os: {release: windows-2000, edition: datacenter}}, {os: {release: windows-2000, edition: datacenter}}]}
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-nt-4.0, edition: datacenter}}, {os: {release: windows-2000, edition: datacenter}}, {os: {release: windows-2000, edition: datacenter}}, {os: {release: windows-2000, edition: datacenter}}]}
      fails:
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-2000, edition: datacenter}}, {os: {release: windows-2000, edition: datacenter}}, {os: {release: windows-2000, edition: datacenter}}, {os: {release: windows-2000, edition: datacenter}}, {os: {release: windows-2000, edition: datacenter}}]}
      unknown:
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: {partial: true, items: [{os: {release: windows-2000, edition: datacenter}}]}}
      not-applicable:
        - {workload: {product: sql-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-2000, edition: datacenter}}, {os: {release: windows-2000, edition: datacenter}}, {os: {release: windows-2000, edition: datacenter}}, {os: {release: windows-2000, edition: datacenter}}]}
        - {workload: {product: exchange-server}, cluster: {service: veritas-cluster-server}, nodes: [{os: {release: windows-2000, edition: datacenter}}, {os: {release: windows-2000, edition: datacenter}}, {os: {release: windows-2000, edition: datacenter}}, {os: {release: windows-2000, edition: datacenter}}]}
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-nt-4.0, edition: datacenter}}, {os: {release: windows-nt-4.0, edition: datacenter}}, {os: {release: windows-nt-4.0, edition: datacenter}}, {os: {release: windows-nt-4.0, edition: datacenter}}]}
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-2000, edition: enterprise}}, {os: {release: windows-2000, edition: enterprise}}, {os: {release: windows-2000, edition: enterprise}}, {os: {release: windows-2000, edition: enterprise}}]}

  - id: cc787244.eight-nodes
    kind: requirement
    says: A cluster on Windows Server 2003, Enterprise or Datacenter Edition, has at most eight nodes.
    section: How many servers can be clustered?
    words: Maximum number of servers
    # "Applies to" names Windows Server 2003 R2, too.
    applies: {some: {nodes: {nodes.os.release: [windows-server-2003, windows-server-2003-r2], nodes.os.edition: [enterprise, datacenter]}}}
    requires: {count: {nodes: {at_most: 8}}}
    caps: not-supported
    failed: The cluster has more than the eight nodes that Windows Server 2003 supports.
    fix: Reduce the cluster to eight nodes.
    why: This is a product limit.
    asked:
      - Windows Server 2003 cluster node limit
      - Can a 2003 Enterprise cluster have ten nodes?
      - We need a ninth server in our Win2k3 cluster, will it join?
      - What is the maximum MSCS size on 2003 Datacenter?
    examples:
      holds:
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2003, edition: enterprise}}, {os: {release: windows-server-2003, edition: enterprise}}, {os: {release: windows-server-2003, edition: enterprise}}, {os: {release: windows-server-2003, edition: enterprise}}, {os: {release: windows-server-2003, edition: enterprise}}, {os: {release: windows-server-2003, edition: enterprise}}, {os: {release: windows-server-2003, edition: enterprise}}, {os: {release: windows-server-2003, edition: enterprise}}]}
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2003-r2, edition: enterprise}}, {os: {release: windows-server-2003-r2, edition: enterprise}}, {os: {release: windows-server-2003-r2, edition: enterprise}}, {os: {release: windows-server-2003-r2, edition: enterprise}}, {os: {release: windows-server-2003-r2, edition: enterprise}}, {os: {release: windows-server-2003-r2, edition: enterprise}}, {os: {release: windows-server-2003-r2, edition: enterprise}}, {os: {release: windows-server-2003-r2, edition: enterprise}}]}
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-2000, edition: enterprise}}, {os: {release: windows-server-2003, edition: enterprise}}, {os: {release: windows-server-2003, edition: enterprise}}, {os: {release: windows-server-2003, edition: enterprise}}, {os: {release: windows-server-2003, edition: enterprise}}, {os: {release: windows-server-2003, edition: enterprise}}, {os: {release: windows-server-2003, edition: enterprise}}, {os: {release: windows-server-2003, edition: enterprise}}]}
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2003, edition: datacenter}}, {os: {release: windows-server-2003, edition: datacenter}}, {os: {release: windows-server-2003, edition: datacenter}}, {os: {release: windows-server-2003, edition: datacenter}}, {os: {release: windows-server-2003, edition: datacenter}}, {os: {release: windows-server-2003, edition: datacenter}}, {os: {release: windows-server-2003, edition: datacenter}}, {os: {release: windows-server-2003, edition: datacenter}}]}
      fails:
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2003, edition: enterprise}}, {os: {release: windows-server-2003, edition: enterprise}}, {os: {release: windows-server-2003, edition: enterprise}}, {os: {release: windows-server-2003, edition: enterprise}}, {os: {release: windows-server-2003, edition: enterprise}}, {os: {release: windows-server-2003, edition: enterprise}}, {os: {release: windows-server-2003, edition: enterprise}}, {os: {release: windows-server-2003, edition: enterprise}}, {os: {release: windows-server-2003, edition: enterprise}}]}
      unknown:
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: {partial: true, items: [{os: {release: windows-server-2003, edition: enterprise}}]}}
      not-applicable:
        - {workload: {product: sql-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2003, edition: enterprise}}, {os: {release: windows-server-2003, edition: enterprise}}, {os: {release: windows-server-2003, edition: enterprise}}, {os: {release: windows-server-2003, edition: enterprise}}, {os: {release: windows-server-2003, edition: enterprise}}, {os: {release: windows-server-2003, edition: enterprise}}, {os: {release: windows-server-2003, edition: enterprise}}, {os: {release: windows-server-2003, edition: enterprise}}]}
        - {workload: {product: exchange-server}, cluster: {service: veritas-cluster-server}, nodes: [{os: {release: windows-server-2003, edition: enterprise}}, {os: {release: windows-server-2003, edition: enterprise}}, {os: {release: windows-server-2003, edition: enterprise}}, {os: {release: windows-server-2003, edition: enterprise}}, {os: {release: windows-server-2003, edition: enterprise}}, {os: {release: windows-server-2003, edition: enterprise}}, {os: {release: windows-server-2003, edition: enterprise}}, {os: {release: windows-server-2003, edition: enterprise}}]}
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-2000, edition: enterprise}}, {os: {release: windows-2000, edition: enterprise}}, {os: {release: windows-2000, edition: enterprise}}, {os: {release: windows-2000, edition: enterprise}}, {os: {release: windows-2000, edition: enterprise}}, {os: {release: windows-2000, edition: enterprise}}, {os: {release: windows-2000, edition: enterprise}}, {os: {release: windows-2000, edition: enterprise}}]}
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2003, edition: standard}}, {os: {release: windows-server-2003, edition: standard}}, {os: {release: windows-server-2003, edition: standard}}, {os: {release: windows-server-2003, edition: standard}}, {os: {release: windows-server-2003, edition: standard}}, {os: {release: windows-server-2003, edition: standard}}, {os: {release: windows-server-2003, edition: standard}}, {os: {release: windows-server-2003, edition: standard}}]}

  - id: cc787244.no-mix-of-32-and-64-bit
    kind: requirement
    says: A server cluster has either 32-bit nodes only or 64-bit nodes only.
    section: Can 32-bit servers and 64-bit servers be mixed in the same Server cluster?
    words: a single Server cluster must contain all 32-bit servers or all 64-bit
    applies: {some: {nodes: {nodes.os.release: [windows-server-2003, windows-server-2003-r2]}}}
    requires:
      any:
        - {every: {nodes: {nodes.os.architecture: x86}}}
        - {every: {nodes: {nodes.os.architecture: [x64, itanium]}}}
    caps: requirement-not-met
    failed: 32-bit and 64-bit nodes are mixed in one cluster.
    fix: Use nodes of one architecture and put the others into their own cluster.
    why: The document says "must" and gives no support level for a mixed cluster. It does not mention two kinds of 64-bit nodes.
    asked:
      - Mix x86 and x64 cluster nodes
      - Can a 64-bit server join a 32-bit Windows cluster?
      - We want to migrate by adding x64 nodes to our x86 cluster, will that work?
      - Must all MSCS nodes share one processor architecture, or can Itanium be mixed in?
    examples:
      holds:
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2003, architecture: x86}}, {os: {release: windows-server-2003, architecture: x86}}]}
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2003, architecture: x64}}, {os: {release: windows-server-2003, architecture: itanium}}]}
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2003-r2, architecture: x86}}, {os: {release: windows-server-2003-r2, architecture: x86}}]}
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-2000, architecture: x86}}, {os: {release: windows-server-2003, architecture: x86}}]}
      fails:
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2003, architecture: x86}}, {os: {release: windows-server-2003, architecture: x64}}]}
      unknown:
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2003, architecture: x86}}, {os: {release: windows-server-2003}}]}
      not-applicable:
        - {workload: {product: sql-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2003, architecture: x86}}, {os: {release: windows-server-2003, architecture: x86}}]}
        - {workload: {product: exchange-server}, cluster: {service: veritas-cluster-server}, nodes: [{os: {release: windows-server-2003, architecture: x86}}, {os: {release: windows-server-2003, architecture: x86}}]}
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-2000, architecture: x86}}, {os: {release: windows-2000, architecture: x86}}]}

  - id: cc787244.nodes-need-not-be-identical
    kind: statement
    says: Hardware qualification does not require identical servers.
    section: Is it necessary that the servers in a Server cluster be identical?
    words: does not require that all the servers in a qualified cluster
    applies: {some: {nodes: {nodes.os.release: [windows-server-2003, windows-server-2003-r2]}}}
    asked:
      - Different server models in one cluster
      - Do Windows cluster nodes need identical hardware?
      - Our replacement node has more RAM and another CPU, is that a problem?
      - Must MSCS servers be a matching pair to qualify?
