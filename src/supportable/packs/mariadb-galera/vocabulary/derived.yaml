# Facts that follow from other facts.

derived:
  - when: {workload.release: {family: mariadb}}
    then: {workload.product: mariadb}
    why: the release is one of it
    usual: true
    rank: 80

  - when: {workload.topology: galera-cluster}
    then: {cluster.service: other}
    why: Galera is its own cluster service
    usual: true
    rank: 110
