document: rhel-10-remote-nodes

applies: {all: [{cluster.service: pacemaker}, {some: {nodes: {nodes.os.release: {at_least: rhel-7}}}}]}

clauses:
  - id: rhel-10-remote-nodes.beyond-32
    kind: statement
    says: Remote nodes and guest nodes (pacemaker_remote) allow a cluster to scale beyond the limit of 32 nodes.
    section: Chapter 30
    words: scale beyond the Red Hat support limit of 32 nodes
    stance: allowed
    asked:
      - Scale Pacemaker past 32 nodes on RHEL 10?
      - Do pacemaker-remote hosts count toward the maximum?
      - We need to manage resources on fifty servers in one Red Hat cluster
      - How can I add machines without making them corosync members?
