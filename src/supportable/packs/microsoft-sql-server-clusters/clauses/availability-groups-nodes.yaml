document: availability-groups-prerequisites

applies: {workload.product: sql-server, workload.topology: availability-group, cluster.service: mscs}

clauses:
  - id: availability-groups-prerequisites.node-for-each-replica
    kind: requirement
    says: The cluster has a separate node for each replica of an availability group.
    section: "Checklist: Requirements (Windows system)"
    words: The same node can't host two replicas from the same availability group
    sentences: [715d2a62f8da63b1, e4dd9062854a6117]
    requires:
      any:
        - {workload.replicas: {at_most: 1}}
        - {workload.replicas: 2, count: {nodes: {at_least: 2}}}
        - {workload.replicas: 3, count: {nodes: {at_least: 3}}}
        - {workload.replicas: 4, count: {nodes: {at_least: 4}}}
        - {workload.replicas: 5, count: {nodes: {at_least: 5}}}
        - {workload.replicas: 6, count: {nodes: {at_least: 6}}}
        - {workload.replicas: 7, count: {nodes: {at_least: 7}}}
        - {workload.replicas: 8, count: {nodes: {at_least: 8}}}
        - {count: {nodes: {at_least: 9}}}
    caps: not-supported
    why: The document says that this is not possible.
    failed: The availability group has {workload.replicas} replicas on fewer nodes; one node cannot host two of them.
    fix: Give each replica its own node.
    asked:
      - Two AG replicas on one server?
      - Can primary and secondary be two SQL Server instances on the same Windows node?
      - We have two nodes and want a third replica in a named instance, will that work?
      - How many WSFC nodes do I need for my Always On replicas?
    examples:
      holds:
        - {workload: {product: sql-server, topology: availability-group, replicas: 0}, cluster: {service: mscs}, nodes: [{}]}
        - {workload: {product: sql-server, topology: availability-group, replicas: 1}, cluster: {service: mscs}, nodes: [{}]}
        - {workload: {product: sql-server, topology: availability-group, replicas: 2}, cluster: {service: mscs}, nodes: [{}, {}]}
        - {workload: {product: sql-server, topology: availability-group, replicas: 3}, cluster: {service: mscs}, nodes: [{}, {}, {}]}
        - {workload: {product: sql-server, topology: availability-group, replicas: 4}, cluster: {service: mscs}, nodes: [{}, {}, {}, {}]}
        - {workload: {product: sql-server, topology: availability-group, replicas: 5}, cluster: {service: mscs}, nodes: [{}, {}, {}, {}, {}]}
        - {workload: {product: sql-server, topology: availability-group, replicas: 6}, cluster: {service: mscs}, nodes: [{}, {}, {}, {}, {}, {}]}
        - {workload: {product: sql-server, topology: availability-group, replicas: 7}, cluster: {service: mscs}, nodes: [{}, {}, {}, {}, {}, {}, {}]}
        - {workload: {product: sql-server, topology: availability-group, replicas: 8}, cluster: {service: mscs}, nodes: [{}, {}, {}, {}, {}, {}, {}, {}]}
        - {workload: {product: sql-server, topology: availability-group, replicas: 9}, cluster: {service: mscs}, nodes: [{}, {}, {}, {}, {}, {}, {}, {}, {}]}
        - {workload: {product: sql-server, topology: availability-group, replicas: 2}, cluster: {service: mscs}, nodes: [{}, {}, {}]}
        - {workload: {product: sql-server, topology: availability-group, replicas: 3}, cluster: {service: mscs}, nodes: [{}, {}, {}, {}]}
        - {workload: {product: sql-server, topology: availability-group, replicas: 4}, cluster: {service: mscs}, nodes: [{}, {}, {}, {}, {}]}
        - {workload: {product: sql-server, topology: availability-group, replicas: 5}, cluster: {service: mscs}, nodes: [{}, {}, {}, {}, {}, {}]}
        - {workload: {product: sql-server, topology: availability-group, replicas: 6}, cluster: {service: mscs}, nodes: [{}, {}, {}, {}, {}, {}, {}]}
        - {workload: {product: sql-server, topology: availability-group, replicas: 7}, cluster: {service: mscs}, nodes: [{}, {}, {}, {}, {}, {}, {}, {}]}
        - {workload: {product: sql-server, topology: availability-group, replicas: 10}, cluster: {service: mscs}, nodes: [{}, {}, {}, {}, {}, {}, {}, {}, {}, {}]}
      fails:
        - {workload: {product: sql-server, topology: availability-group, replicas: 2}, cluster: {service: mscs}, nodes: [{}]}
        - {workload: {product: sql-server, topology: availability-group, replicas: 3}, cluster: {service: mscs}, nodes: [{}, {}]}
        - {workload: {product: sql-server, topology: availability-group, replicas: 4}, cluster: {service: mscs}, nodes: [{}, {}, {}]}
        - {workload: {product: sql-server, topology: availability-group, replicas: 5}, cluster: {service: mscs}, nodes: [{}, {}, {}, {}]}
        - {workload: {product: sql-server, topology: availability-group, replicas: 6}, cluster: {service: mscs}, nodes: [{}, {}, {}, {}, {}]}
        - {workload: {product: sql-server, topology: availability-group, replicas: 7}, cluster: {service: mscs}, nodes: [{}, {}, {}, {}, {}, {}]}
        - {workload: {product: sql-server, topology: availability-group, replicas: 8}, cluster: {service: mscs}, nodes: [{}, {}, {}, {}, {}, {}, {}]}
        - {workload: {product: sql-server, topology: availability-group, replicas: 9}, cluster: {service: mscs}, nodes: [{}, {}, {}, {}, {}, {}, {}, {}]}
      unknown:
        - {workload: {product: sql-server, topology: availability-group}, cluster: {service: mscs}, nodes: [{}, {}]}
      not-applicable:
        - {workload: {product: sql-server, topology: failover-cluster-instance, replicas: 3}, cluster: {service: mscs}, nodes: [{}, {}]}
        - {workload: {product: other, topology: availability-group, replicas: 3}, cluster: {service: mscs}, nodes: [{}, {}]}
        - {workload: {product: sql-server, topology: availability-group, replicas: 3}, cluster: {service: pacemaker}, nodes: [{}, {}]}

  - id: availability-groups-prerequisites.node-for-each-synchronous-replica
    kind: requirement
    says: The cluster has a separate node for each synchronous-commit replica.
    section: "Checklist: Requirements (Windows system)"
    words: The same node can't host two replicas from the same availability group
    requires:
      any:
        - {workload.synchronous_replicas: {at_most: 1}}
        - {workload.synchronous_replicas: 2, count: {nodes: {at_least: 2}}}
        - {workload.synchronous_replicas: 3, count: {nodes: {at_least: 3}}}
        - {workload.synchronous_replicas: 4, count: {nodes: {at_least: 4}}}
        - {count: {nodes: {at_least: 5}}}
    caps: not-supported
    why: The document says that this is not possible. Another page rules out more than five.
    failed: "{workload.synchronous_replicas} replicas commit synchronously on fewer nodes; one node cannot host two of them."
    fix: Give each replica its own node.
    asked:
      - One node per sync replica?
      - Can two synchronous-commit AG replicas share a cluster node?
      - We want three sync copies on a two-node SQL Server cluster, is that possible?
      - How many servers does Always On need for its SYNCHRONOUS_COMMIT replicas?
    examples:
      holds:
        - {workload: {product: sql-server, topology: availability-group, synchronous_replicas: 0}, cluster: {service: mscs}, nodes: [{}]}
        - {workload: {product: sql-server, topology: availability-group, synchronous_replicas: 1}, cluster: {service: mscs}, nodes: [{}]}
        - {workload: {product: sql-server, topology: availability-group, synchronous_replicas: 2}, cluster: {service: mscs}, nodes: [{}, {}]}
        - {workload: {product: sql-server, topology: availability-group, synchronous_replicas: 3}, cluster: {service: mscs}, nodes: [{}, {}, {}]}
        - {workload: {product: sql-server, topology: availability-group, synchronous_replicas: 4}, cluster: {service: mscs}, nodes: [{}, {}, {}, {}]}
        - {workload: {product: sql-server, topology: availability-group, synchronous_replicas: 5}, cluster: {service: mscs}, nodes: [{}, {}, {}, {}, {}]}
        - {workload: {product: sql-server, topology: availability-group, synchronous_replicas: 2}, cluster: {service: mscs}, nodes: [{}, {}, {}]}
        - {workload: {product: sql-server, topology: availability-group, synchronous_replicas: 3}, cluster: {service: mscs}, nodes: [{}, {}, {}, {}]}
        - {workload: {product: sql-server, topology: availability-group, synchronous_replicas: 6}, cluster: {service: mscs}, nodes: [{}, {}, {}, {}, {}, {}]}
      fails:
        - {workload: {product: sql-server, topology: availability-group, synchronous_replicas: 2}, cluster: {service: mscs}, nodes: [{}]}
        - {workload: {product: sql-server, topology: availability-group, synchronous_replicas: 3}, cluster: {service: mscs}, nodes: [{}, {}]}
        - {workload: {product: sql-server, topology: availability-group, synchronous_replicas: 4}, cluster: {service: mscs}, nodes: [{}, {}, {}]}
        - {workload: {product: sql-server, topology: availability-group, synchronous_replicas: 5}, cluster: {service: mscs}, nodes: [{}, {}, {}, {}]}
      unknown:
        - {workload: {product: sql-server, topology: availability-group}, cluster: {service: mscs}, nodes: [{}, {}]}
      not-applicable:
        - {workload: {product: sql-server, topology: failover-cluster-instance, synchronous_replicas: 3}, cluster: {service: mscs}, nodes: [{}, {}]}
        - {workload: {product: other, topology: availability-group, synchronous_replicas: 3}, cluster: {service: mscs}, nodes: [{}, {}]}
        - {workload: {product: sql-server, topology: availability-group, synchronous_replicas: 3}, cluster: {service: pacemaker}, nodes: [{}, {}]}
