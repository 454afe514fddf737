document: KB888374

applies: {all: [{cluster.service: mscs}, {some: {nodes: {nodes.os.release: windows-server-2003}}}]}

clauses:
  - id: kb888374.shared-storage-is-block-storage
    kind: statement
    says: Shared cluster storage means block storage (direct-attached, Fibre Channel, iSCSI); a file share does not count, and there are no qualification requirements for file shares.
    section: opening
    words: "[paraphrase: a file-share NAS is not a shared storage device]"
    asked:
      - NAS as cluster shared storage
      - Can an SMB share serve as the shared disk of a Windows 2003 cluster?
      - Our clustered application writes to a filer, must the filer be cluster-qualified?
      - "What counts as shared storage for MSCS: DAS, FC, iSCSI or NFS?"
