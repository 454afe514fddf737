document: hyper-v-limits

applies: {all: [{workload.product: hyper-v}, {some: {nodes: {nodes.os.release: {at_least: windows-server-2016}}}}]}

clauses:
  - id: hyper-v-limits.virtual-machines
    kind: statement
    says: Hyper-V runs at most 1,024 virtual machines (VMs) on a host and 8,000 in a cluster.
    section: Maximums for Hyper-V hosts; Maximums for Failover Cluster
    words: "[running virtual machines per server and per cluster]"
    stance: required
    asked:
      - max VMs per Hyper-V host
      - Can one Hyper-V cluster run 10,000 guests?
      - Sizing a big VDI farm, how many running VMs fit on a node?
      - What are the VM density limits of a failover cluster?

  - id: hyper-v-limits.processors
    kind: statement
    says: A generation 2 virtual machine has at most 240 virtual processors (vCPUs) on Windows Server 2016 and 2019, 1,024 on 2022 and 2,048 on 2025; a generation 1 virtual machine has at most 64.
    section: Maximums for Hyper-V virtual machines
    words: "[virtual processors]"
    stance: required
    asked:
      - Hyper-V maximum vCPU
      - Can a Gen1 VM have more than 64 cores?
      - We need a huge SQL guest on Server 2019, how many CPUs can it get?
      - What is the processor limit per Gen2 VM on Hyper-V 2022 and 2025?

  - id: hyper-v-limits.disks
    kind: statement
    says: A virtual disk holds at most 64 TB as VHDX and 2,040 GB as VHD; a virtual machine has at most 50 checkpoints.
    section: Maximums for Hyper-V virtual machines
    words: "[virtual hard disk capacity; checkpoints]"
    stance: required
    asked:
      - Maximum VHDX size
      - Can a VHD be larger than 2 TB?
      - Our file server VM needs a 100 TB disk, will Hyper-V allow it?
      - How many snapshots can one Hyper-V VM have?
