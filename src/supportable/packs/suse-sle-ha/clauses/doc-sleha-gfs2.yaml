document: doc-sleha-gfs2

applies: {all: [{cluster.service: pacemaker}, {every: {nodes: {nodes.os.release: sles-15, nodes.os.service_pack: {at_least: 7}}}}]}

clauses:
  - id: doc-sleha-gfs2.shared
    kind: statement
    says: On SLE HA 15 SP7, up to 32 nodes may share a GFS2 file system, for reading and writing.
    section: Abstract
    words: GFS2 supports up to 32 cluster nodes
    stance: allowed
    asked:
      - GFS2 read-write on SLES 15 SP7?
      - Does SUSE now support writing to GFS2?
      - We want to move off OCFS2 while still on SP7
      - How many SLES hosts can mount one GFS2 volume?
