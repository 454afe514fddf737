document: rhel-9-remote-nodes

applies: {all: [{cluster.service: pacemaker}, {some: {nodes: {nodes.os.release: rhel-9}}}]}

clauses:
  - id: rhel-9-remote-nodes.limit
    kind: statement
    says: Red Hat's support limit on RHEL 9 is 32 nodes; remote nodes allow a cluster to scale beyond it.
    section: Chapter 30
    words: "[scale beyond the Red Hat support limit of 32 nodes]"
    asked:
      - RHEL 9 maximum cluster size?
      - Can pacemaker_remote take a RHEL 9 cluster above 32 hosts?
      - We need forty servers under one EL9 Pacemaker, how?
      - How many full corosync members does Red Hat support on version 9?
