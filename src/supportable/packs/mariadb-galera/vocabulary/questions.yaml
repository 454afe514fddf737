# Questions that must be answered before anything is called supported.

questions:
  - id: galera-on-system
    when: {workload.topology: galera-cluster}
    text: Is Galera Cluster supported on {nodes.os.release|this system}?
    why: It is separate cluster software, to which the Pacemaker rules do not apply.
    requires: [workload.topology, nodes.os.release]
    rank: 50
