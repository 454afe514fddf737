document: sql-server-antivirus

applies: {all: [{workload.product: sql-server}, {some: {nodes: {nodes.os.release: {at_least: windows-2000}}}}]}

clauses:
  - id: sql-server-antivirus.exclusions
    kind: statement
    says: Antivirus software may run alongside SQL Server, with its processes and files excluded from scanning; on a cluster it must be a cluster-aware version.
    section: Processes, directories and file name extensions to exclude; Considerations for Failover Cluster instances
    words: You can run antivirus software on a SQL Server cluster
    stance: allowed
    asked:
      - Can I run a virus scanner on a SQL Server cluster?
      - SQL Server AV exclusions
      - Should mdf and ldf files be excluded from Defender scans?
      - Does endpoint protection on an FCI have to be cluster-aware?
