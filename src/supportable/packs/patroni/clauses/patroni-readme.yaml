document: patroni-readme

applies: {cluster.service: patroni, workload.product: postgresql}

clauses:
  - id: patroni-readme.stores
    kind: statement
    says: Patroni stores its state in etcd, ZooKeeper, Consul or Kubernetes, on which it runs natively; starting with 3.0, it manages Citus.
    section: Patroni
    words: It supports several distributed configuration stores
    asked:
      - Patroni supported DCS backends
      - Can Patroni run without etcd?
      - We are deploying Postgres on K8s or OpenShift, does Patroni work there?
      - Does Patroni handle sharded Citus clusters?
      - Which distributed key-value stores can hold the leader lock?
