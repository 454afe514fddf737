# What is assumed where nobody gave a fact.

defaults:
  - says: an odd number of members
    when: {workload.topology: galera-cluster}
    assume: {cluster.quorum_devices: as-required}
    question: Does an arbitrator (garbd) stand beside an even number of nodes?
    if_so: its members, an arbitrator included, are odd in number
    why: Most have three nodes; of two or four, many lack the arbitrator.
    source: our estimate
    rank: 480

  - says: no Corosync beside Galera
    when: {workload.topology: galera-cluster, cluster.service: other}
    assume: {cluster.stack: none}
    why: Galera brings its own messaging.
    source: our estimate
    rank: 480
