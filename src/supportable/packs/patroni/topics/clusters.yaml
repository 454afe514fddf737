parts:
  - of: patroni-introduction.nodes
    example: {cluster: {service: patroni}, workload: {product: postgresql}}
    rules:
      - {uses: patroni-replicas}
      - {uses: patroni-automatic-failover}
  - of: patroni-replication.three
    example: {cluster: {service: patroni}, workload: {product: postgresql}}
    rules:
      - {uses: patroni-asynchronous-mode}
      - {uses: patroni-synchronous-mode, provided: it has three data nodes or more}
      - id: synchronous-nodes
        uses: patroni-synchronous-mode
        unless_uses: patroni-replicas
        requires: {count: {nodes: {at_least: 3}}}
        caps: requirement-not-met
        failed: With two data nodes synchronous replication cannot go on when one of them fails.
        fix: Add a third data node.
        examples:
          holds: [{nodes: [{}, {}, {}]}]
          fails: [{nodes: [{}]}]
      - id: synchronous-replicas
        uses: [patroni-synchronous-mode, patroni-replicas]
        requires: {uses.patroni-replicas: {at_least: 2}}
        caps: requirement-not-met
        failed: With one replica synchronous replication cannot go on when a node fails.
        fix: Add a second replica.
        examples:
          holds: [{uses: {patroni-replicas: 2}}, {uses: {patroni-replicas: 3}}]
          fails: [{uses: {patroni-replicas: 0}}]
  - of: patroni-introduction.store
    example: {cluster: {service: patroni}, workload: {product: postgresql}}
    rules:
      - uses: patroni-store-nodes
        requires: {uses.patroni-store-nodes: [3, 5]}
        caps: requirement-not-met
        failed: The configuration store of Patroni does not have three or five nodes.
        fix: Run it on three or five.
        examples:
          holds: [{uses: {patroni-store-nodes: 3}}, {uses: {patroni-store-nodes: 5}}]
          fails: [{uses: {patroni-store-nodes: 0}}]
      - {uses: etcd, provided: the store has three or five nodes}
      - {uses: consul-or-zookeeper, unless_uses: edb-support, provided: the store has three or five nodes}
      - {uses: shared-patroni-store}
  - of: patroni-readme.stores
    example: {cluster: {service: patroni}, workload: {product: postgresql}}
    rules:
      - {uses: patroni-without-etcd, unless_uses: edb-support, provided: "it has ZooKeeper, Consul or Kubernetes instead"}
      - {uses: patroni-on-kubernetes, unless_uses: edb-support}
      - {uses: citus, unless_uses: edb-support, provided: it is Patroni 3.0 or later}
  - of: patroni-sites.three
    example: {cluster: {service: patroni}, workload: {product: postgresql}}
    rules:
      - id: automatic-failover-between-two
        uses: [patroni-two-sites, patroni-automatic-failover]
        caps: not-supported
        failed: With two sites Patroni cannot fail over by itself.
        fix: Put a node of the store at a third site, or promote a standby cluster by hand.
      - {uses: patroni-two-sites, provided: the second site is promoted by hand}
      - {uses: patroni-three-sites, provided: each site has a node of the store}
  - of: patroni-watchdog.linux-only
    example: {cluster: {service: patroni}, workload: {product: postgresql}}
    rules:
      - uses: patroni-watchdog
        applies: {some: {nodes: {nodes.os.release: {family: windows}}}}
        caps: not-supported
        failed: Patroni has no watchdog on Windows.
        fix: Run it on Linux.
        examples:
          fails:
            - {nodes: [{os: {release: "windows-nt-4.0"}}]}
            - {nodes: [{os: {release: "windows-nt-4.0"}}, {os: {release: rhel-5}}]}
            - {nodes: [{os: {release: windows-2000}}]}
  - of: patroni-watchdog.optional
    example: {cluster: {service: patroni}, workload: {product: postgresql}}
    rules:
      - {uses: patroni-watchdog}
      - {uses: patroni-watchdog-required, provided: every node has a watchdog}
      - {uses: no-patroni-watchdog, provided: the mode of the watchdog is not `required`}
      - id: required-and-missing
        uses: [no-patroni-watchdog, patroni-watchdog-required]
        caps: not-supported
        failed: In the mode `required` a node without a watchdog never leads.
        fix: Load softdog, or set the mode to `automatic`.
