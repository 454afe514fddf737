document: article-3244841

applies: {all: [{cluster.service: pacemaker}, {some: {nodes: {nodes.os.release: [rhel-7, rhel-8, rhel-9]}}}]}

clauses:
  - id: article-3244841.one-cluster
    kind: statement
    says: A GFS2 file system is mounted by the members of one cluster only, not by two clusters or by a host outside the cluster.
    section: Policies
    words: gfs2 filesystems can only be mounted within a single cluster
    stance: required
    asked:
      - Mount GFS2 outside the cluster?
      - Can two RHEL clusters share the same GFS2 LUN?
      - Our backup server should mount the live volume with lock_nolock, is that OK?
      - May a non-member machine access a Red Hat clustered filesystem directly?

  - id: article-3244841.methods
    kind: statement
    says: >-
      GFS2 is mounted either by a Filesystem resource (recommended; it should then have no entry in /etc/fstab) or by the mount command
      (with or without such an entry).
    section: Policies, gfs2 mounting procedures
    words: only supports the following methods of activating a gfs2 filesystem
    asked:
      - GFS2 mount entry in fstab?
      - Can I mount GFS2 manually instead of through Pacemaker?
      - We have both an fstab line and a cloned Filesystem resource, is that wrong?
      - How does Red Hat want the clustered filesystem mounted at boot?
