document: dfs-namespaces

applies: {all: [{cluster.service: mscs}, {not: {workload.product: exchange-server}}, {some: {nodes: {nodes.os.release: {at_least: windows-server-2012}}}}]}

clauses:
  - id: dfs-namespaces.stand-alone
    kind: statement
    says: A stand-alone DFS namespace is made highly available with a failover cluster, and a domain-based namespace with multiple namespace servers.
    section: Comparing namespace types and modes
    words: Create a stand-alone namespace on a failover cluster
    level_words: Supported methods to ensure namespace availability
    asked:
      - DFS-N high availability
      - Can a domain-based DFS root be a clustered role?
      - We want redundant DFS paths, do we need a cluster or just more namespace servers?
      - How do I make a standalone DFSN root fault tolerant?
