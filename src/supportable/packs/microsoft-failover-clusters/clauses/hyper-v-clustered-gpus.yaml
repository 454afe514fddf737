document: hyper-v-clustered-gpus

applies: {all: [{workload.product: hyper-v, cluster.service: mscs}, {every: {nodes: {nodes.os.release: {at_least: windows-server-2025}}}}]}

clauses:
  - id: hyper-v-clustered-gpus.failover
    kind: statement
    says: Starting with Windows Server 2025, a virtual machine with an assigned GPU (DDA) may be clustered; it is restarted on another node, without live migration.
    section: Prerequisites
    words: a Windows Server Failover cluster running Windows Server 2025 or later
    stance: allowed
    asked:
      - GPU pool in a failover cluster
      - Does a VM with a passed-through graphics card fail over?
      - Which Windows release restarts DDA machines on another host?
      - Do all hosts need the same GPU for device assignment?
