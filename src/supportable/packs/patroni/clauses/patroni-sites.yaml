document: patroni-sites

applies: {cluster.service: patroni, workload.product: postgresql}

clauses:
  - id: patroni-sites.three
    kind: statement
    says: Patroni recovers automatically from the loss of a site only with three sites; with two, a standby cluster is promoted manually.
    section: Synchronous Replication; Asynchronous Replication
    words: Automatic promotion is not possible
    stance: required
    asked:
      - Patroni across two data centers
      - Can Patroni fail over automatically between two DCs?
      - Our main datacenter went down and the DR Postgres stayed read-only, is manual promotion needed?
      - Does a stretched multi-region Patroni cluster need a third location?
