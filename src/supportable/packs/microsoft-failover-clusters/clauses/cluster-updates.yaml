document: cluster-updates

applies: {all: [{cluster.service: mscs}, {not: {workload.product: exchange-server}}, {some: {nodes: {nodes.os.release: {at_least: windows-server-2012}}}}]}

clauses:
  - id: cluster-updates.same-on-all
    kind: statement
    says: All nodes get the same updates, one node at a time.
    section: More information
    words: Always install the same service packs or hotfixes on each cluster node
    stance: required
    asked:
      - patch level of cluster nodes
      - Must all WSFC nodes have the same hotfixes?
      - One node is two cumulative updates behind, is that a problem?
      - How should I apply Windows patches to a failover cluster, all at once or in turn?
