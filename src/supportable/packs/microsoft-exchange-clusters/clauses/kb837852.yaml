document: KB837852

applies: {workload.product: exchange-server, workload.release: ["2000", "2003"], cluster.service: mscs}

clauses:
  - id: kb837852.no-front-end-server
    kind: requirement
    says: An Exchange 2000 or 2003 front-end server is not supported on a server cluster.
    section: Introduction
    words: front-end server is not supported on a server cluster
    requires: {every: {nodes: {nodes.front_end_server: false}}}
    caps: not-supported
    failed: "A front-end server is a node of the cluster[: {nodes}]."
    fix: Remove it from the cluster, and use Network Load Balancing for the front-end servers.
    why: The article uses these words without qualification.
    stance: not-allowed
    asked:
      - Exchange 2000 front-end server on a cluster
      - Is a clustered Exchange front end supported?
    examples:
      holds:
        - {workload: {product: exchange-server, release: "2000"}, cluster: {service: mscs}, nodes: [{front_end_server: false}]}
      fails:
        - {workload: {product: exchange-server, release: "2003"}, cluster: {service: mscs}, nodes: [{front_end_server: false}, {front_end_server: true}]}
      unknown:
        - {workload: {product: exchange-server, release: "2003"}, cluster: {service: mscs}, nodes: [{front_end_server: false}, {}]}
      not-applicable:
        - {workload: {product: other, release: "2003"}, cluster: {service: mscs}}
        - {workload: {product: exchange-server, release: "2007"}, cluster: {service: mscs}}
        - {workload: {product: exchange-server, release: "2003"}, cluster: {service: veritas-cluster-server}}
