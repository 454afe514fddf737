document: fsx-sql-server

applies: {all: [{cluster.service: mscs}, {some: {nodes: {nodes.cloud: aws}}}]}

clauses:
  - id: fsx-sql-server.data
    kind: statement
    says: SQL Server may store its data on continuously available FSx for Windows File Server shares.
    section: Using Amazon FSx for Active SQL Server Data Files
    words: optimized to provide shared storage for SQL Server databases
    applies: {workload.product: sql-server}
    stance: allowed
    asked:
      - SQL Server databases on Amazon FSx SMB share
      - Can a SQL FCI use FSx for Windows as shared storage?
      - We have no SAN in AWS, may the MDF and LDF files live on a managed file share?
      - Are FSx CA shares suitable for SQL data files?

  - id: fsx-sql-server.witness
    kind: statement
    says: FSx for Windows File Server may host the file share witness of a failover cluster.
    section: Using Amazon FSx as an SMB File Share Witness
    words: can be used as an SMB file share witness
    stance: allowed
    asked:
      - FSW on Amazon FSx
      - Can FSx for Windows be the quorum witness for a WSFC?
      - Two-node Always On cluster on EC2 needs a third vote, where do I put the witness share?
      - Is a managed AWS file share okay as cluster tiebreaker?
