document: sql-server-smb

applies: {all: [{workload.product: sql-server, workload.release: {at_least: sql-server-2012}}, {some: {nodes: {nodes.os.release: {at_least: windows-server-2008}}}}]}

clauses:
  - id: sql-server-smb.paths
    kind: statement
    says: Databases may be on an SMB file share, specified by its UNC path; not on mapped network drives, administrative shares, loopback paths or a file server cluster on the same node, and not with FILESTREAM.
    section: Installation considerations
    words: "[paths and features that are not supported]"
    asked:
      - SQL Server databases on a NAS share?
      - Can MDF files be on a mapped network drive?
      - Setup rejects our C$ or localhost path for the data directory, why?
      - Does FILESTREAM work on CIFS storage like Synology or NetApp?
      - Can SQL use a Scale-Out File Server (SOFS) share hosted on its own cluster nodes?
