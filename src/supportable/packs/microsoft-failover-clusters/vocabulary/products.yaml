# What the answer and the tools need to know of single products.

candidates:
  - field: nodes.os.release
    when: {cluster.service: mscs}
    families: [windows]
    rank: 50

cluster_services:
  - id: mscs
    built_in: true
    kept_by_plans: true

impossible:
  - when: {workload.product: hyper-v, nodes.os.release: {family: [rhel, sles, ubuntu, oracle-linux]}}
  - when: {workload.product: hyper-v, cluster.service: [pacemaker, red-hat-cluster-suite, serviceguard, patroni]}
