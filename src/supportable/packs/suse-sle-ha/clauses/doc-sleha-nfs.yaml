document: doc-sleha-nfs

applies: {all: [{cluster.service: pacemaker}, {some: {nodes: {nodes.os.release: sles-15}}}]}

clauses:
  - id: doc-sleha-nfs.server
    kind: statement
    says: A two-node cluster may serve as a highly available NFS server.
    section: Usage scenario
    words: This document helps you set up a highly available NFS server
    stance: allowed
    asked:
      - HA NFS server on SLES?
      - Can I build a redundant NFS server with DRBD and Pacemaker?
      - We need failover for the sapmnt export and have no NAS
      - Does SUSE support an active/passive Linux filer pair?
