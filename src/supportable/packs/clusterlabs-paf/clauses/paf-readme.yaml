document: paf-readme

applies: {cluster.service: pacemaker, workload.product: postgresql}

clauses:
  - id: paf-readme.releases
    kind: statement
    says: The PAF resource agent manages streaming replication for PostgreSQL 9.3 and later in a Pacemaker cluster.
    section: Setup and requirements
    words: PAF supports PostgreSQL 9.3 and higher
    stance: allowed
    asked:
      - What are the PAF supported Postgres versions?
      - Can Pacemaker and Corosync fail over a PostgreSQL standby?
      - I want automatic promotion of my Postgres replica with pcs, which resource agent do I use?
      - What is the minimum PostgreSQL release for the pgsqlms OCF agent?
