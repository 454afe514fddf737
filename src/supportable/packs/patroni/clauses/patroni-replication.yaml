document: patroni-replication

applies: {cluster.service: patroni, workload.product: postgresql}

clauses:
  - id: patroni-replication.three
    kind: statement
    says: >-
      Patroni replicates asynchronously or synchronously; PostgreSQL's own synchronous replication, without Patroni's synchronous mode,
      needs three data nodes to keep accepting writes when one fails.
    section: PostgreSQL synchronous replication
    words: use at least three Postgres data nodes to ensure write availability
    asked:
      - What is the Patroni synchronous_mode node count?
      - Can Patroni do sync replication with two nodes?
      - Commits hang when our only synchronous standby is down, do we need a third Postgres server?
      - Does Patroni offer both async and zero data loss modes?

  - id: patroni-replication.synchronous-mode
    kind: statement
    says: >-
      Patroni's own synchronous mode works with two nodes: without a standby, the primary continues to accept writes, unless the mode is
      strict.
    section: Synchronous mode
    words: This behavior makes synchronous mode usable with 2 node clusters
    stance: allowed
    asked:
      - Does synchronous_mode work with two nodes?
      - What happens in synchronous mode when the only standby fails?
