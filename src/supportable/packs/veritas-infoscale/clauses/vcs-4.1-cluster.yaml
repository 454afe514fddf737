document: vcs-4.1-cluster

applies: {cluster.service: veritas-cluster-server, cluster.version: {at_least: "4.1", below: "4.2"}}

clauses:
  - id: vcs-4.1-cluster.nodes
    kind: requirement
    says: A Veritas Cluster Server 4.1 cluster has at most 32 nodes.
    section: What is a VCS Cluster?
    words: Clusters can have from 1 to 32 member systems
    applies: {count: {nodes: {above: 32}}}
    requires: never
    caps: requirement-not-met
    failed: The Veritas cluster has more than 32 nodes.
    fix: Split it into smaller clusters.
    why: The limits of later versions were not found.
    asked:
      - VCS maximum number of nodes
      - How many systems can a Veritas cluster have?
    examples:
      fails:
        - {cluster: {service: veritas-cluster-server, version: "4.1"}, nodes: [{}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}]}
        - {cluster: {service: veritas-cluster-server, version: "4.1.1"}, nodes: [{}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}]}
      unknown:
        - {cluster: {service: veritas-cluster-server}, nodes: [{}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}]}
      not-applicable:
        - {cluster: {service: veritas-cluster-server, version: "4.1"}, nodes: [{}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}]}
        - {cluster: {service: veritas-cluster-server, version: "4.2"}, nodes: [{}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}]}
        - {cluster: {service: veritas-cluster-server, version: "4.0"}, nodes: [{}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}]}
        - {cluster: {service: lifekeeper, version: "4.1"}, nodes: [{}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}]}
