document: deduplication

applies: {all: [{workload.product: [file-server, hyper-v, other]}, {some: {nodes: {nodes.os.release: {at_least: windows-server-2016}}}}]}

clauses:
  - id: deduplication.in-clusters
    kind: statement
    says: Data Deduplication is supported in failover clusters and on Storage Spaces Direct if every node has the feature, on ReFS starting with Windows Server 2019, and not on volumes with several tiers.
    section: Supported scenarios
    words: ReFS-formatted volumes are supported starting with Windows Server 2019
    asked:
      - dedup on CSV and S2D
      - Does Windows Server 2016 support deduplication on ReFS?
      - Deduped files are unreadable after failover, must the role be on every node?
      - Can I run Enable-DedupVolume on a tiered mirror-accelerated parity volume?
