document: lifekeeper-notes

applies: {cluster.service: lifekeeper, cluster.version: {at_least: "9.3", below: "9.4"}}

clauses:
  - id: lifekeeper-notes.nodes
    kind: requirement
    says: A LifeKeeper for Linux 9.3 cluster has at most 32 servers.
    section: LifeKeeper Features, Large Cluster Support
    words: supports large cluster configurations, up to 32 servers
    applies: {count: {nodes: {above: 32}}}
    requires: never
    caps: not-supported
    failed: The LifeKeeper cluster has more than 32 servers.
    fix: Split it into smaller clusters.
    why: Storage and the operating system may set a lower limit.
    asked:
      - LifeKeeper maximum number of nodes
      - How many servers can a SIOS cluster have?
    examples:
      fails:
        - {cluster: {service: lifekeeper, version: "9.3"}, nodes: [{}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}]}
        - {cluster: {service: lifekeeper, version: "9.3.2"}, nodes: [{}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}]}
      unknown:
        - {cluster: {service: lifekeeper}, nodes: [{}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}]}
      not-applicable:
        - {cluster: {service: lifekeeper, version: "9.3"}, nodes: [{}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}]}
        - {cluster: {service: lifekeeper, version: "9.4"}, nodes: [{}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}]}
        - {cluster: {service: lifekeeper, version: "9.2"}, nodes: [{}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}]}
        - {cluster: {service: expresscluster, version: "9.3"}, nodes: [{}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}]}
