document: nodes-before-2012

applies:
  all:
    - {cluster.service: mscs}
    - {not: {workload.product: [exchange-server, sql-server]}}
    - {some: {nodes: {nodes.os.release: {at_least: windows-server-2003, at_most: windows-server-2008-r2}}}}

clauses:
  - id: nodes-before-2012.most
    kind: requirement
    says: A cluster has at most 8 nodes on Windows Server 2003 and 2008, and 16 on 2008 x64 and 2008 R2.
    section: table
    words: the maximum number of nodes that are supported in a cluster
    requires:
      any:
        - count: {nodes: {at_most: 8}}
        - all:
            - count: {nodes: {at_most: 16}}
            - every: {nodes: {any: [{nodes.os.release: windows-server-2008-r2}, {nodes.os.release: windows-server-2008, nodes.os.architecture: x64}]}}
    caps: not-supported
    why: The table says how many nodes are supported.
    failed: The cluster has more nodes than its release of Windows Server supports.
    fix: Split it into smaller clusters.
    asked:
      - 2008 R2 maximum cluster nodes
      - Can a Windows Server 2003 cluster have more than eight nodes?
      - We want to add a seventeenth host to our 2008 R2 Hyper-V cluster, possible?
      - How many servers fit in a 32-bit or 64-bit W2K8 cluster?
    examples:
      holds:
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{}, {}, {}, {}, {}, {}, {}, {os: {release: windows-server-2003}}]}
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008-r2}}, {os: {release: windows-server-2008-r2}}, {os: {release: windows-server-2008-r2}}, {os: {release: windows-server-2008-r2}}, {os: {release: windows-server-2008-r2}}, {os: {release: windows-server-2008-r2}}, {os: {release: windows-server-2008-r2}}, {os: {release: windows-server-2008-r2}}, {os: {release: windows-server-2008-r2}}, {os: {release: windows-server-2008-r2}}, {os: {release: windows-server-2008-r2}}, {os: {release: windows-server-2008-r2}}, {os: {release: windows-server-2008-r2}}, {os: {release: windows-server-2008-r2}}, {os: {release: windows-server-2008-r2}}, {os: {release: windows-server-2008-r2}}]}
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008, architecture: x64}}, {os: {release: windows-server-2008, architecture: x64}}, {os: {release: windows-server-2008, architecture: x64}}, {os: {release: windows-server-2008, architecture: x64}}, {os: {release: windows-server-2008, architecture: x64}}, {os: {release: windows-server-2008, architecture: x64}}, {os: {release: windows-server-2008, architecture: x64}}, {os: {release: windows-server-2008, architecture: x64}}, {os: {release: windows-server-2008, architecture: x64}}]}
      fails:
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {os: {release: windows-server-2008-r2}}]}
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{}, {}, {}, {}, {}, {}, {}, {}, {os: {release: windows-server-2003, architecture: x64}}]}
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008, architecture: x64}}, {os: {release: windows-server-2008, architecture: x64}}, {os: {release: windows-server-2008, architecture: x64}}, {os: {release: windows-server-2008, architecture: x64}}, {os: {release: windows-server-2008, architecture: x64}}, {os: {release: windows-server-2008, architecture: x64}}, {os: {release: windows-server-2008, architecture: x64}}, {os: {release: windows-server-2008, architecture: x64}}, {os: {release: windows-server-2008, architecture: x86}}]}
      unknown:
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{}, {}, {}, {}, {}, {}, {}, {}, {os: {release: windows-server-2008}}]}
      not-applicable:
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2012}}]}
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-2000}}]}
        - {workload: {product: other}, cluster: {service: lifekeeper}, nodes: [{os: {release: windows-server-2008}}]}
        - {workload: {product: sql-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008}}]}
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008}}]}
