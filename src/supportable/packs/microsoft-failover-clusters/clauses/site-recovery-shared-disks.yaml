document: site-recovery-shared-disks

applies: {all: [{cluster.service: mscs, cluster.shared_storage: azure-shared-disk}, {some: {nodes: {nodes.cloud: azure}}}]}

clauses:
  - id: site-recovery-shared-disks.clusters
    kind: statement
    says: Azure Site Recovery (ASR) protects active-passive failover clusters on Azure shared disks, with Windows Server 2016 or later and at most four nodes, using crash-consistent recovery points.
    section: Supported scenarios; Unsupported scenarios
    words: The following table lists the supported scenarios for shared disk
    stance: limited
    asked:
      - ASR with shared disks
      - Can Site Recovery replicate a WSFC to another region?
      - Does ASR cover an active-active Scale-Out File Server?
      - How many cluster nodes can disaster recovery for shared disks protect?
