document: aa997507

applies: {workload.product: exchange-server, workload.release: "2003", cluster.service: mscs}

clauses:
  - id: aa997507.no-front-end-server
    kind: requirement
    says: A front-end server may not be a node of a failover cluster; network load balancing is for front-end servers.
    section: opening
    words: "[paraphrase: front-end servers are not put into a failover cluster]"
    requires: {every: {nodes: {nodes.front_end_server: false}}}
    caps: requirement-not-met
    failed: "A front-end server is a node of the cluster[: {nodes}]."
    fix: Remove it from the cluster, and use Network Load Balancing for the front-end servers.
    why: The excerpt rules it out and gives no support level.
    stance: not-allowed
    asked:
      - Cluster Exchange 2003 front-end servers
      - Can an OWA front end run on an MSCS node?
      - We need redundant Outlook Web Access, should we use NLB or failover clustering?
      - How do I make Exchange FE servers highly available?
    examples:
      holds:
        - {workload: {product: exchange-server, release: "2003"}, cluster: {service: mscs}, nodes: [{front_end_server: false}]}
      fails:
        - {workload: {product: exchange-server, release: "2003"}, cluster: {service: mscs}, nodes: [{front_end_server: false}, {front_end_server: true}]}
      unknown:
        - {workload: {product: exchange-server, release: "2003"}, cluster: {service: mscs}, nodes: [{front_end_server: false}, {}]}
      not-applicable:
        - {workload: {product: other, release: "2003"}, cluster: {service: mscs}, nodes: [{front_end_server: false}]}
        - {workload: {product: exchange-server, release: "2000"}, cluster: {service: mscs}, nodes: [{front_end_server: false}]}
        - {workload: {product: exchange-server, release: "2003"}, cluster: {service: veritas-cluster-server}, nodes: [{front_end_server: false}]}

  - id: aa997507.recommendations-are-for-active-passive
    kind: statement
    says: All recommendations on Exchange clusters are for active/passive clusters.
    section: opening
    words: All recommendations for Exchange clustering are for active/passive configurations
    asked:
      - Exchange 2003 cluster guidance, which model is assumed?
      - Do the clustering best practices apply to active/active too?
      - We run A/A, can we follow the Exchange tuning advice?
      - Are the guidelines written only for clusters with a standby node?
