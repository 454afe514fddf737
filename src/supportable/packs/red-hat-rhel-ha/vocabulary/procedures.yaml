# How changes are carried out.

procedures:
  - field: nodes.os.release
    before: {nodes.os.release: {family: rhel}, cluster.service: [pacemaker, red-hat-cluster-suite]}
    how: With few exceptions, Red Hat supports no upgrade of cluster members to another major release, in place or node by node.
    beside: true
    source: Red Hat, article 2059253
    rank: 30
