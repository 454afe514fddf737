document: patroni-releases

applies: {cluster.service: patroni, workload.product: postgresql}

clauses:
  - id: patroni-releases.postgresql
    kind: requirement
    says: >-
      Patroni works with PostgreSQL 9.3 to 18. PostgreSQL 15 needs Patroni 2.1.5 or later, 16 needs 3.0.3, 17 needs 4.0, and 18 needs 4.0.7.
    section: Versions 1.6.0 to 4.0.7
    words: Add support for PostgreSQL 18 RC1
    requires: {in_matrix: patroni-releases.versions}
    answers: [cluster-service]
    caps: not-compatible
    failed: This version of Patroni is older than {workload.release}.
    fix: Upgrade Patroni.
    why: The release notes state the version that added compatibility; for PostgreSQL 16 to 18, this was with a pre-release version.
    asked:
      - Patroni Postgres compatibility matrix
      - Does Patroni 3 work with PostgreSQL 17?
      - We are upgrading to PG 16, must Patroni be updated first?
      - What is the minimum Patroni release for Postgres 18?
    examples:
      holds:
        - {workload: {product: postgresql, release: postgresql-12}, cluster: {service: patroni, version: "1.6"}}
        - {workload: {product: postgresql, release: postgresql-13}, cluster: {service: patroni, version: "2.0"}}
        - {workload: {product: postgresql, release: postgresql-14}, cluster: {service: patroni, version: "2.1"}}
        - {workload: {product: postgresql, release: postgresql-15}, cluster: {service: patroni, version: "2.1.5"}}
        - {workload: {product: postgresql, release: postgresql-16}, cluster: {service: patroni, version: "3.0.3"}}
        - {workload: {product: postgresql, release: postgresql-17}, cluster: {service: patroni, version: "4.0"}}
        - {workload: {product: postgresql, release: postgresql-18}, cluster: {service: patroni, version: "4.0.7"}}
        - {workload: {product: postgresql, release: postgresql-11}, cluster: {service: patroni, version: "2.0"}}
        - {workload: {product: postgresql, release: postgresql-13}, cluster: {service: patroni, version: 3}}
        - {workload: {product: postgresql, release: postgresql-15}, cluster: {service: patroni, version: "4.0"}}
        - {workload: {product: postgresql, release: postgresql-14}, cluster: {service: patroni, version: "4.0"}}
        - {workload: {product: postgresql, release: postgresql-16}, cluster: {service: patroni, version: "4.0.1"}}
        - {workload: {product: postgresql, release: postgresql-17}, cluster: {service: patroni, version: "4.0.7"}}
        - {workload: {product: postgresql, release: postgresql-18}, cluster: {service: patroni, version: "4.0.7.1"}}
      unknown:
        - {workload: {product: postgresql, release: postgresql-17}, cluster: {service: patroni, version: "2.1"}}
        - {workload: {product: postgresql, release: postgresql-18}, cluster: {service: patroni, version: "4.0"}}
        - {workload: {product: postgresql, release: postgresql-13}, cluster: {service: patroni, version: "1.6.1"}}
        - {workload: {product: postgresql}, cluster: {service: patroni, version: "4.0.7.1"}}
        - {workload: {product: postgresql, release: postgresql-16}, cluster: {service: patroni}}
        - {workload: {product: postgresql, release: postgresql-15}, cluster: {service: patroni, version: 0}}
        - {workload: {product: postgresql, release: postgresql-12}, cluster: {service: patroni, version: 1}}
        - {workload: {product: postgresql, release: postgresql-14}, cluster: {service: patroni, version: "1.6"}}
      not-applicable:
        - {workload: {product: mariadb, release: postgresql-18}, cluster: {service: patroni, version: "2.0"}}
        - {workload: {product: postgresql, release: postgresql-12}, cluster: {service: other, version: "1.6"}}
