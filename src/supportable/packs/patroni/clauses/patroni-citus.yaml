document: patroni-citus

applies: {cluster.service: patroni, workload.product: postgresql}

clauses:
  - id: patroni-citus.version
    kind: statement
    says: Patroni supports Citus starting with 10.0, and recommends 11.2 or later.
    section: TL;DR
    words: Absolute minimum supported Citus version is 10.0
    stance: required
    asked:
      - Which Citus version does Patroni need?
      - Does Patroni manage Citus 9?

  - id: patroni-citus.same-everywhere
    kind: statement
    says: The Citus coordinator and workers have the same cluster name (scope) and the same superuser credentials.
    section: TL;DR
    words: must be the same for all Citus nodes
    stance: required
    asked:
      - Can Citus workers have another Patroni scope than the coordinator?
      - Different postgres passwords on Citus workers
