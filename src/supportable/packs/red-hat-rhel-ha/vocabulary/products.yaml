# Product details that the answer and the tools need.

impossible:
  - when: {cluster.service: red-hat-cluster-suite, nodes.os.release: {family: [sles, ubuntu]}}
