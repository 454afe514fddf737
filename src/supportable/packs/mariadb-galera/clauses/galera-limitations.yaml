document: galera-limitations

applies: {workload.product: mariadb, workload.topology: galera-cluster}

clauses:
  - id: galera-limitations.primary-key
    kind: statement
    says: With Galera, every table should have a primary key; without one, DELETE is not supported.
    section: Known Limitations
    words: operations are unsupported on tables without a primary key
    asked:
      - Galera tables without PK
      - Does MariaDB Galera need a primary key on all tables?
      - Deleting rows from a keyless table causes trouble on our wsrep cluster, why?
      - Our legacy schema lacks primary keys, can it move to multi-master MariaDB?

  - id: galera-limitations.locks
    kind: statement
    says: Galera does not support explicit locks with LOCK TABLES or GET_LOCK().
    section: Known Limitations
    words: Unsupported explicit locking include
    stance: not-allowed
    asked:
      - Galera table locking
      - Does GET_LOCK work across MariaDB cluster nodes?
      - Our application relies on LOCK TABLES, can it move to Galera?
      - Are advisory or named locks honoured with wsrep multi-master replication?

  - id: galera-limitations.flashback
    kind: statement
    says: Flashback is not supported with Galera.
    section: Other observations
    words: Flashback isn't supported in Galera
    stance: not-allowed
    asked:
      - Can I use MariaDB Flashback in a Galera cluster?
      - Undo a transaction from the binlog under wsrep

  - id: galera-limitations.query-logs
    kind: statement
    says: With Galera, the general query log and the slow query log cannot be written to a table.
    section: Known Limitations
    words: cannot be directed to a table
    stance: not-allowed
    asked:
      - Can log_output be TABLE in Galera?
      - Slow query log in a table on a Galera node

  - id: galera-limitations.binlog-format
    kind: statement
    says: With Galera, the binary log format is ROW; changing it at runtime can crash the other nodes.
    section: Other observations
    words: is checked on startup and can only be ROW
    stance: required
    asked:
      - Can Galera use binlog_format STATEMENT or MIXED?
      - Which binlog format does Galera need?

  - id: galera-limitations.parallel-replica
    kind: statement
    says: A Galera node that replicates from an external primary does not support parallel replication.
    section: Other observations
    words: on the slave is currently not supported
    stance: not-allowed
    asked:
      - slave-parallel-threads on a Galera node
      - Async replication into Galera with parallel threads
