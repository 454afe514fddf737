# Facts that are derived from other facts.

derived:
  - when: {workload.topology: real-application-clusters}
    then: {workload.product: oracle-database}
    why: only Oracle Database has Real Application Clusters
    formerly: only Oracle Database has them
    rank: 20

  - when: {workload.release: {family: oracle-database}}
    then: {workload.product: oracle-database}
    why: the release belongs to this product
    formerly: the release is one of it
    usual: true
    rank: 60

  # "You must first install Oracle Grid Infrastructure" (RAC Administration and Deployment Guide 12.1); third-party cluster software may run
  # alongside it.
  - when: {workload.topology: real-application-clusters}
    then: {cluster.service: oracle-clusterware}
    why: RAC is installed on Oracle Clusterware
    usual: true
    rank: 120

  - when: {workload.product: oracle-database, workload.update_rollup: {present: true}}
    then: {workload.cumulative_update: {value_of: workload.update_rollup}}
    why: Oracle's RU is its Release Update
    usual: true
    rank: 210
