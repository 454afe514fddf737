document: article-3252211

applies: {all: [{cluster.service: pacemaker}, {some: {nodes: {nodes.os.release: [rhel-7, rhel-8, rhel-9]}}}]}

clauses:
  - id: article-3252211.protocols
    kind: statement
    says: GFS2 may be exported with NFS, Samba (CIFS) or CTDB, and with no other protocol.
    section: Policies, Supported gfs2 export protocols
    words: shared or exported only with the following protocols
    stance: required
    asked:
      - Which protocols can share out GFS2?
      - Can I serve GFS2 over SMB with clustered Samba?
      - We plan to publish our RHEL cluster filesystem by FTP or iSCSI, is that supported?
      - Does Red Hat allow a GFS2 file server for Windows or NFS clients?

  - id: article-3252211.one-protocol
    kind: statement
    says: A GFS2 file system is exported with NFS or Samba (CIFS), not both.
    section: Policies, Conditions for exporting gfs2
    words: The filesystem can only be exported by a single protocol
    level_words: conditions must be met in order to receive support from Red Hat
    asked:
      - NFS and SMB on the same GFS2?
      - Does Red Hat support multiprotocol export of one GFS2 volume?
      - Windows and Linux clients need the same share at once from our cluster
      - Can smbd and nfsd serve one clustered filesystem simultaneously?

  - id: article-3252211.one-node
    kind: statement
    says: A GFS2 file system that is exported over NFS is mounted on one node only (not active/active), with localflocks, and no local process uses it.
    section: Policies, Conditions for exporting gfs2
    words: Only a single node of the cluster may mount
    level_words: conditions must be met in order to receive support from Red Hat
    stance: required
    asked:
      - Active/active NFS server over GFS2?
      - Do I need the localflocks mount option for NFS exports on RHEL?
      - We want to load balance NFS clients over several GFS2 heads
      - May a local backup job or application touch a GFS2 volume that nfsd serves?
