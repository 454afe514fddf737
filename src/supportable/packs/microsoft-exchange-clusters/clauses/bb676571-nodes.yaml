document: bb676571

# The table has a column for Windows Server 2003, too, and gives these numbers for both.
applies: {workload.product: exchange-server, workload.release: "2007", cluster.service: mscs}

clauses:
  - id: bb676571.eight-nodes
    kind: requirement
    says: An Exchange 2007 cluster has at most eight nodes, even on Windows Server 2008.
    section: Failover cluster features supported by Exchange 2007 SP1
    words: 8-node clusters only for SCCs
    level_words: "[the maximum of nodes, in the table of supported cluster features]"
    applies: {some: {nodes: {nodes.os.release: {at_least: windows-server-2008}}}}
    requires: {count: {nodes: {at_most: 8}}}
    caps: not-supported
    why: This is a product limit.
    failed: The Exchange 2007 cluster has more than eight nodes.
    fix: Split the nodes between two clusters.
    asked:
      - Exchange 2007 maximum cluster nodes
      - Can an SCC have 16 nodes on Windows 2008?
      - We want to add a ninth server to our Exchange 2007 cluster, will it work?
      - How large can a single copy cluster grow?
    examples:
      holds:
        - {workload: {product: exchange-server, release: "2007"}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008}}, {}, {}, {}, {}, {}, {}, {}]}
        - {workload: {product: exchange-server, release: "2007"}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008-r2}}, {os: {release: windows-server-2003}}]}
      fails:
        - {workload: {product: exchange-server, release: "2007"}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008}}, {}, {}, {}, {}, {}, {}, {}, {}]}
      unknown:
        - {workload: {product: exchange-server, release: "2007"}, cluster: {service: mscs}}
      not-applicable:
        - {workload: {product: exchange-server, release: "2007"}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2003-r2}}]}
        - {workload: {product: exchange-server, release: "2010"}, cluster: {service: mscs}, nodes: [{}]}
        - {workload: {product: other, release: "2007"}, cluster: {service: mscs}, nodes: [{}]}
        - {workload: {product: exchange-server, release: "2007"}, cluster: {service: none}, nodes: [{}]}

  - id: bb676571.two-nodes-of-ccr
    kind: requirement
    says: A cluster continuous replication (CCR) cluster has two nodes, and at most a third that is only a voter.
    section: Failover cluster features supported by Exchange 2007 SP1
    words: CCR is a 2-node cluster
    applies: {workload.topology: cluster-continuous-replication}
    requires: {count: {nodes: {at_most: 3}}}
    caps: requirement-not-met
    why: The table gives no support level. It supports node majority, which requires a third node; no field says which nodes run Exchange.
    failed: Cluster continuous replication supports two nodes, and this cluster has more.
    fix: Create a cluster for each pair of nodes.
    asked:
      - Exchange 2007 CCR node limit
      - Can Exchange 2007 CCR have three nodes?
      - We want a second passive copy in our CCR cluster, can we add a server?
      - Is an extra voter node allowed with continuous replication?
    examples:
      holds:
        - {workload: {product: exchange-server, release: "2007", topology: cluster-continuous-replication}, cluster: {service: mscs}, nodes: [{}, {}, {}]}
      fails:
        - {workload: {product: exchange-server, release: "2007", topology: cluster-continuous-replication}, cluster: {service: mscs}, nodes: [{}, {}, {}, {}]}
      unknown:
        - {workload: {product: exchange-server, release: "2007", topology: cluster-continuous-replication}, cluster: {service: mscs}}
      not-applicable:
        - {workload: {product: exchange-server, release: "2007", topology: single-copy-cluster}, cluster: {service: mscs}, nodes: [{}]}
        - {workload: {product: exchange-server, release: "2010", topology: cluster-continuous-replication}, cluster: {service: mscs}, nodes: [{}]}
        - {workload: {product: other, release: "2007", topology: cluster-continuous-replication}, cluster: {service: mscs}, nodes: [{}]}
        - {workload: {product: exchange-server, release: "2007", topology: cluster-continuous-replication}, cluster: {service: none}, nodes: [{}]}
