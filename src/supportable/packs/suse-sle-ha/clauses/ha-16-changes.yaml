document: ha-16-changes

applies: {all: [{cluster.service: pacemaker}, {some: {nodes: {nodes.os.release: [sles-15, sles-16]}}}]}

clauses:
  - id: ha-16-changes.file-systems
    kind: statement
    says: SLE HA 16 has read-write GFS2 and no OCFS2; SLE HA 15 has OCFS2 and read-only GFS2.
    section: Changes in the stack
    words: "[distributed file system, by release]"
    yields_to:
      - {clause: doc-sleha-gfs2.shared, rule: narrower-subject, why: "The table refers to 15 as a whole; in the SP7 guide, GFS2 replaces OCFS2."}
    asked:
      - OCFS2 available on SLES 16?
      - Is GFS2 writable on SUSE 16?
      - We use OCFS2 today and plan the next major upgrade, must we convert?
      - Which cluster filesystem changes between SLE HA 15 and 16?
