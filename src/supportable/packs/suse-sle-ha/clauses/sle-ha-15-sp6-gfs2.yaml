document: sle-ha-15-sp6-gfs2

applies: {all: [{cluster.service: pacemaker}, {some: {nodes: {any: [{nodes.os.release: sles-12, nodes.os.service_pack: 5}, {nodes.os.release: sles-15, nodes.os.service_pack: {at_least: 1, at_most: 6}}]}}}]}

clauses:
  - id: sle-ha-15-sp6-gfs2.read-only
    kind: statement
    says: Up to SLE HA 15 SP6, GFS2 is supported only for read-only access.
    section: GFS2 support
    words: Write operations are not supported
    stance: limited
    asked:
      - GFS2 write support on SLES 15 SP6?
      - Can I mount GFS2 read-write on SUSE 15 SP5?
      - We are migrating from Red Hat and want to keep using our GFS2 volumes
      - Why is GFS2 read-only on older SLE HA service packs?
