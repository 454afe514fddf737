document: patroni-introduction

applies: {cluster.service: patroni, workload.product: postgresql}

clauses:
  - id: patroni-introduction.nodes
    kind: statement
    says: Patroni runs with any number of PostgreSQL nodes; two nodes are enough for automatic failover.
    section: Planning the Number of PostgreSQL Nodes
    words: there is no requirement on the minimal number of nodes
    stance: allowed
    asked:
      - Patroni minimum database nodes
      - Can Patroni do automatic failover with only two Postgres servers?
      - We have just a primary and one standby, is that enough?
      - Is there a maximum number of replicas in a Patroni cluster?

  - id: patroni-introduction.store
    kind: statement
    says: Patroni's configuration store (etcd, ZooKeeper, Consul) needs three or five nodes, and may serve many clusters.
    section: Planning the Number of PostgreSQL Nodes
    words: has to run with 3 or 5 nodes
    asked:
      - What is the Patroni etcd cluster size?
      - Is a single or two-node etcd enough for Patroni?
      - We have several Postgres clusters, can they share one DCS?
      - How many Consul or ZooKeeper members does Patroni need for quorum?
