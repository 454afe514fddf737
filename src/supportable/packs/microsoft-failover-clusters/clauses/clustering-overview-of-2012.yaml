document: clustering-overview-of-2012

clauses:
  - id: clustering-overview-of-2012.size
    kind: statement
    says: A Windows Server 2012 or 2012 R2 failover cluster has up to 64 nodes and 8,000 virtual machines.
    section: opening
    words: can scale to 64 physical nodes and to 8,000 virtual machines
    applies: {all: [{cluster.service: mscs}, {not: {workload.product: exchange-server}}, {some: {nodes: {nodes.os.release: [windows-server-2012, windows-server-2012-r2]}}}]}
    evaluated_by: [storage-architectures.at-most-64-nodes]
    stance: required
    asked:
      - 2012 R2 cluster scale limits
      - Can a Windows Server 2012 cluster have 32 hosts?
      - We are consolidating onto one 2012 R2 Hyper-V cluster, how many VMs fit?
      - What is the maximum node count of WSFC 2012?
