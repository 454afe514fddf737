# Facts that are derived from other facts.

derived:
  - when: {workload.release: {family: mariadb}}
    then: {workload.product: mariadb}
    why: the release belongs to this product
    formerly: the release is one of it
    usual: true
    rank: 80

  - when: {workload.topology: galera-cluster}
    then: {cluster.service: other}
    why: Galera is its own cluster service
    usual: true
    rank: 110

  # A topic, so that a three-node cluster is not asked whether it has one.
  - when: {workload.topology: galera-cluster, cluster.quorum_devices: {at_least: 1}}
    then: {uses.galera-arbitrator: true}
    why: Galera's quorum device is an arbitrator
    formerly: the quorum device of Galera is an arbitrator
    rank: 110
