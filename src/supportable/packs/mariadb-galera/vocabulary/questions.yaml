# What must be answered before anything is called supported.

questions:
  - id: galera-on-system
    when: {workload.topology: galera-cluster}
    text: Is Galera Cluster supported on {nodes.os.release|this system}?
    why: It is cluster software of its own, for which the rules on Pacemaker do not speak.
    requires: [workload.topology, nodes.os.release]
    rank: 50
