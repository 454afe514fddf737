document: aa996872

applies: {workload.product: exchange-server, workload.release: ["2000", "2003"], cluster.service: mscs}

clauses:
  - id: aa996872.active-active-has-two-nodes
    kind: requirement
    says: An active/active Exchange cluster has two nodes; three or more nodes must be active/passive.
    section: note
    words: can only be created in clusters made up of two nodes
    applies: {workload.cluster_mode: active-active}
    requires: {count: {nodes: {at_most: 2}}}
    caps: not-supported
    failed: The cluster is active/active and does not have two nodes.
    fix: Run fewer Exchange virtual servers than there are nodes (active/passive), or use only two nodes.
    why: The page says that no larger active/active cluster can be created.
    asked:
      - Exchange active/active node limit per cluster
      - Can I run three Exchange nodes all active?
      - We want to add a third server to our A/A cluster, must one become standby?
      - Is an Exchange virtual server on every node allowed in a four-node MSCS cluster?
    examples:
      holds:
        - {workload: {product: exchange-server, release: "2003", cluster_mode: active-active}, cluster: {service: mscs}, nodes: [{}, {}]}
        - {workload: {product: exchange-server, release: "2000", cluster_mode: active-active}, cluster: {service: mscs}, nodes: [{}, {}]}
      fails:
        - {workload: {product: exchange-server, release: "2003", cluster_mode: active-active}, cluster: {service: mscs}, nodes: [{}, {}, {}]}
      unknown:
        - {workload: {product: exchange-server, release: "2003", cluster_mode: active-active}, cluster: {service: mscs}}
      not-applicable:
        - {workload: {product: other, release: "2003", cluster_mode: active-active}, cluster: {service: mscs}, nodes: [{}, {}]}
        - {workload: {product: exchange-server, release: "5.5", cluster_mode: active-active}, cluster: {service: mscs}, nodes: [{}, {}]}
        - {workload: {product: exchange-server, release: "2003", cluster_mode: active-active}, cluster: {service: veritas-cluster-server}, nodes: [{}, {}]}
        - {workload: {product: exchange-server, release: "2003", cluster_mode: active-passive}, cluster: {service: mscs}, nodes: [{}, {}]}

  - id: aa996872.active-active-within-limits
    kind: requirement
    says: An active/active Exchange cluster is supported only within the scaling limits in this document.
    section: opening
    words: only supports Active/Active Exchange clusters that adhere to the following scaling limits
    applies: {workload.cluster_mode: active-active}
    requires: {workload.within_scaling_limits: true}
    caps: not-supported
    failed: The active/active cluster carries more load than Microsoft supports.
    fix: Make it active/passive, or move mailboxes to other servers until each node is within the limits.
    why: The sentence supports only clusters within the limits. The limits themselves are missing from the copies that were read, so the comparison is left to the user.
    asked:
      - Exchange active/active scalability limits per node
      - Is there a cap on concurrent users per node in active/active?
      - Both Exchange nodes are busy with heavy CPU load, are we still supported?
      - How many MAPI connections or mailboxes can an A/A cluster carry?
    examples:
      holds:
        - {workload: {product: exchange-server, release: "2003", cluster_mode: active-active, within_scaling_limits: true}, cluster: {service: mscs}}
      fails:
        - {workload: {product: exchange-server, release: "2000", cluster_mode: active-active, within_scaling_limits: false}, cluster: {service: mscs}}
      unknown:
        - {workload: {product: exchange-server, release: "2003", cluster_mode: active-active}, cluster: {service: mscs}}
      not-applicable:
        - {workload: {product: other, release: "2003", cluster_mode: active-active, within_scaling_limits: true}, cluster: {service: mscs}}
        - {workload: {product: exchange-server, release: "5.5", cluster_mode: active-active, within_scaling_limits: true}, cluster: {service: mscs}}
        - {workload: {product: exchange-server, release: "2003", cluster_mode: active-active, within_scaling_limits: true}, cluster: {service: veritas-cluster-server}}
        - {workload: {product: exchange-server, release: "2003", cluster_mode: active-passive, within_scaling_limits: true}, cluster: {service: mscs}}

  - id: aa996872.active-passive
    kind: recommendation
    says: Active/active is supported, but active/passive is strongly recommended.
    section: opening
    words: strongly recommended that Active/Passive implementations be used for Exchange clusters
    requires: {workload.cluster_mode: active-passive}
    asked:
      - Exchange active/active vs active/passive clustering
      - Is an active/active Exchange cluster a good idea?
      - My boss hates the idle standby node, should both host mailboxes?
      - Which clustering model is best practice, A/A or A/P?
    examples:
      holds:
        - {workload: {product: exchange-server, release: "2003", cluster_mode: active-passive}, cluster: {service: mscs}}
      fails:
        - {workload: {product: exchange-server, release: "2000", cluster_mode: active-active}, cluster: {service: mscs}}
      unknown:
        - {workload: {product: exchange-server, release: "2003"}, cluster: {service: mscs}}
      not-applicable:
        - {workload: {product: other, release: "2003", cluster_mode: active-passive}, cluster: {service: mscs}}
        - {workload: {product: exchange-server, release: "5.5", cluster_mode: active-passive}, cluster: {service: mscs}}
        - {workload: {product: exchange-server, release: "2003", cluster_mode: active-passive}, cluster: {service: veritas-cluster-server}}
