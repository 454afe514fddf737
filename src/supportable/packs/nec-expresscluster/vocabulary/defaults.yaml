# Assumptions for facts that are not stated.

defaults:
  - says: basic disks with EXPRESSCLUSTER
    when: {cluster.service: expresscluster, nodes.os.release: {family: windows}}
    assume: {nodes.cluster_disks: basic}
    why: NEC's guides set up basic disks, and do not allow dynamic disks in a mirror.
    source: NEC, How to setup basic 2 nodes mirror cluster
    rank: 495
