# The options offered when a fact is asked for.

choices:
  - field: workload.topology
    when: {workload.product: postgresql}
    values: [streaming-replication, failover-cluster-instance]
    rank: 70
