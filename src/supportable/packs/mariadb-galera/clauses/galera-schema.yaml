document: galera-schema

applies: {workload.product: mariadb, workload.topology: galera-cluster}

clauses:
  - id: galera-schema.total-order
    kind: statement
    says: By default, Galera runs a schema change on all nodes in total order (TOI), which blocks all writes until it completes.
    section: Total Order Isolation (TOI)
    words: Total Order Isolation is the default method for schema upgrades
    stance: allowed
    asked:
      - Can I run ALTER TABLE on a live Galera cluster?
      - Why does DDL block the whole Galera cluster?

  - id: galera-schema.rolling
    kind: statement
    says: A rolling schema upgrade (RSU) changes one Galera node at a time, manually; writes that need the new schema can fail on the others.
    section: Rolling Schema Upgrade (RSU)
    words: apply the same change to the other nodes one by one
    stance: allowed
    asked:
      - Galera schema change without downtime
      - How do I use wsrep_OSU_method RSU?

  - id: galera-schema.non-blocking
    kind: statement
    says: Non-blocking schema changes (NBO) are available only in MariaDB Enterprise Server.
    section: Non-Blocking Operations (NBO)
    words: Only available for MariaDB Enterprise Server
    stance: limited
    asked:
      - Is NBO available in MariaDB Community?
      - wsrep_OSU_method NBO is rejected

  - id: galera-schema.non-blocking-statements
    kind: statement
    says: NBO does not support CREATE, DROP or RENAME, nor ALTER TABLE without a LOCK clause.
    section: Disadvantages of NBO; Key Considerations for NBO Syntax
    words: does not support many common DDL statements
    stance: not-allowed
    asked:
      - Can I CREATE TABLE under NBO?
      - Which statements work with non-blocking operations?
