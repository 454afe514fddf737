document: edb-patroni

applies: {cluster.service: patroni, workload.product: postgresql}

clauses:
  - id: edb-patroni.topology
    kind: statement
    says: EDB supports the latest Patroni with physical streaming replication from one primary directly to two replicas, and nothing else.
    section: Supported topology
    words: with a primary server and two replicas
    stance: required
    asked:
      - EDB supported Patroni architecture
      - Does EnterpriseDB support Patroni with cascading or logical replication?
      - We have one leader and a single standby on an older Patroni, will EDB take our case?
      - How many Postgres standbys does EDB's Patroni support cover?

  - id: edb-patroni.etcd
    kind: statement
    says: For production EDB recommends three etcd nodes on hosts separate from PostgreSQL, a watchdog and two HAProxy servers.
    section: Etcd; Watchdog; HAProxy
    words: Etcd nodes should be installed independently from the Postgres nodes
    stance: advice
    asked:
      - EDB Patroni production best practice
      - Should etcd be colocated on the Postgres database servers?
      - Designing a Patroni cluster for EnterpriseDB, how many DCS and load balancer machines should we plan?
      - Does EDB suggest redundant HAProxy and a watchdog?

  - id: edb-patroni.databases
    kind: statement
    says: EDB supports Patroni with PostgreSQL and with EDB Postgres Advanced Server.
    section: Supported topology, Postgres
    words: EDB supports using either PostgreSQL or EDB Postgres Advanced Server
    stance: allowed
    asked:
      - Patroni with EPAS
      - Does EnterpriseDB support Patroni on community Postgres?
      - We run EDB Advanced Server and want Patroni for failover, is that covered?
      - Which Postgres distributions can be used with Patroni under an EDB contract?
