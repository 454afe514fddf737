document: hyper-v-gpus

applies: {all: [{workload.product: hyper-v}, {some: {nodes: {nodes.os.release: {at_least: windows-server-2016}}}}]}

clauses:
  - id: hyper-v-gpus.partitions
    kind: statement
    says: GPU partitioning (GPU-P) in a cluster needs Windows Server 2025 Datacenter, and the same GPUs in all nodes.
    section: opening; Limitations
    words: you must use Windows Server 2025 Datacenter
    why: The page says "must" about the edition. It calls mixed GPUs unsupported, and describes the feature for Windows Server 2025 and later only.
    stance: required
    asked:
      - GPU-P cluster requirements
      - Does clustered GPU partitioning work on Windows Server Standard or 2022?
      - Our Hyper-V hosts have different NVIDIA cards, can vGPU VMs fail over?
      - What do I need to share one graphics card among highly available VMs?
