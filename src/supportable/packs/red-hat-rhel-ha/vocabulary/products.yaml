# What the answer and the tools need to know of single products.

impossible:
  - when: {cluster.service: red-hat-cluster-suite, nodes.os.release: {family: [sles, ubuntu]}}
