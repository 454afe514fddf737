document: patroni-standby

applies: {cluster.service: patroni, workload.product: postgresql}

clauses:
  - id: patroni-standby.cascade
    kind: statement
    says: >-
      A Patroni standby cluster replicates from a remote primary, from one of its standbys, or from another standby cluster; in the last two
      cases, pg_rewind fails.
    section: Standby cluster
    words: running cascading replication to a remote datacenter
    stance: allowed
    asked:
      - Can Patroni replicate to a DR site?
      - Can a standby cluster follow another standby cluster?

  - id: patroni-standby.own-scope
    kind: statement
    says: A standby cluster that shares the configuration store of its primary cluster has its own scope.
    section: Standby cluster
    words: they must not share the same DCS scope
    stance: required
    asked:
      - Can primary and standby cluster use the same etcd?
      - Same scope for the Patroni standby cluster

  - id: patroni-standby.member-names
    kind: statement
    says: Member names are unique across a primary cluster and its standby clusters; otherwise synchronous replication can silently lose data.
    section: Standby cluster
    words: must be unique across the primary cluster and all standby clusters
    stance: required
    asked:
      - Can standby cluster nodes reuse the names of the primary cluster?
      - Duplicate application_name in pg_stat_replication with a standby cluster
