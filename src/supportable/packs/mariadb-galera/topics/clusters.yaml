parts:
  - of: galera-variants.odd
    example: {workload: {product: mariadb, topology: galera-cluster}}
    examples:
      not-applicable:
        - {workload: {topology: galera-cluster, product: exchange-server}}
        - {workload: {product: mariadb, topology: single-copy-cluster}}
    rules:
      - uses: no-galera-arbitrator
        requires:
          not:
            any:
              - {count: {nodes: {at_least: 2, at_most: 2}}}
              - {count: {nodes: {at_least: 4, at_most: 4}}}
              - {count: {nodes: {at_least: 6, at_most: 6}}}
              - {count: {nodes: {at_least: 8, at_most: 8}}}
              - {count: {nodes: {at_least: 10, at_most: 10}}}
              - {count: {nodes: {at_least: 12, at_most: 12}}}
              - {count: {nodes: {at_least: 14, at_most: 14}}}
              - {count: {nodes: {at_least: 16, at_most: 16}}}
        caps: not-as-described
        failed: Galera has an even number of nodes and no arbitrator, so half of them have no quorum.
        fix: Add a node, or an arbitrator (garbd) on another machine.
        examples:
          holds:
            - {nodes: [{}]}
            - {nodes: [{}, {}, {}]}
            - {nodes: [{}, {}, {}, {}, {}]}
            - {nodes: [{}, {}, {}, {}, {}, {}, {}]}
            - {nodes: [{}, {}, {}, {}, {}, {}, {}, {}, {}]}
            - {nodes: [{}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}]}
            - {nodes: [{}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}]}
            - {nodes: [{}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}]}
            - {nodes: [{}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}]}
          fails:
            - {nodes: [{}, {}]}
            - {nodes: [{}, {}, {}, {}]}
            - {nodes: [{}, {}, {}, {}, {}, {}]}
            - {nodes: [{}, {}, {}, {}, {}, {}, {}, {}]}
            - {nodes: [{}, {}, {}, {}, {}, {}, {}, {}, {}, {}]}
            - {nodes: [{}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}]}
            - {nodes: [{}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}]}
            - {nodes: [{}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}]}
      - {uses: galera-automatic-failover, provided: "its members, an arbitrator included, are odd in number"}
  - of: galera-variants.arbitrator
    example: {workload: {product: mariadb, topology: galera-cluster}}
    rules:
      - {uses: galera-arbitrator, provided: the arbitrator has a machine of its own and makes the number of members odd}
  - of: galera-variants.sites
    example: {workload: {product: mariadb, topology: galera-cluster}}
    rules:
      - uses: galera-two-sites
        caps: not-as-described
        failed: Galera stands at two sites, and its quorum needs an odd number.
        fix: Put a node or an arbitrator at a third site.
      - {uses: galera-over-wan, provided: nodes and sites are odd in number}
  - of: galera-guide.innodb
    example: {workload: {product: mariadb, topology: galera-cluster}}
    rules:
      - uses: other-storage-engines
        caps: not-as-described
        failed: Galera replicates InnoDB tables; other engines are experimental.
        fix: Convert the tables to InnoDB.
      - {uses: innodb}
  - of: galera-limitations.primary-key
    example: {workload: {product: mariadb, topology: galera-cluster}}
    rules:
      - {uses: primary-keys}
      - uses: tables-without-primary-key
        caps: not-as-described
        failed: Galera does not support DELETE on tables without a primary key.
        fix: Give every table one.
  - of: galera-limitations.locks
    example: {workload: {product: mariadb, topology: galera-cluster}}
    rules:
      - {uses: explicit-locks, caps: not-available, failed: Galera does not support explicit locks., fix: Use transactions.}
