# LVM, file systems and GFS2.
parts:
  - of: article-3071171.managed-by-the-cluster
    example: {cluster: {service: pacemaker}, nodes: [{os: {release: rhel-7}}]}
    examples:
      holds:
        - {cluster: {service: pacemaker}, nodes: [{os: {release: "windows-nt-4.0"}}, {os: {release: rhel-7}}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: rhel-8}}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: rhel-9}}]}
      not-applicable:
        - {cluster: {service: mscs}, nodes: [{os: {release: rhel-7}}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: "windows-nt-4.0"}}]}
    rules:
      - {uses: cluster-lvm, provided: the cluster activates the volumes}
  - of: article-3071171.from-rhel-8
    example: {cluster: {service: pacemaker}, nodes: [{os: {release: rhel-8}}]}
    examples:
      holds:
        - {cluster: {service: pacemaker}, nodes: [{os: {release: "windows-nt-4.0"}}, {os: {release: rhel-8}}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: rhel-9}}]}
      not-applicable:
        - {cluster: {service: mscs}, nodes: [{os: {release: rhel-8}}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: rhel-7}}]}
    rules:
      - {uses: lvm-activate}
      - {uses: lvmlockd}
      - {uses: clvmd, caps: not-supported, failed: Shared LVM uses clvmd for locking., fix: "Use lvmlockd with DLM, and the LVM-activate agent."}
      - {uses: sanlock, caps: not-supported, failed: Shared LVM uses sanlock for locking., fix: "Use lvmlockd with DLM, and the LVM-activate agent."}
  - of: article-3071171.previews-on-rhel-7
    example: {cluster: {service: pacemaker}, nodes: [{os: {release: rhel-7}}]}
    examples:
      holds: [{cluster: {service: pacemaker}, nodes: [{os: {release: "windows-nt-4.0"}}, {os: {release: rhel-7}}]}]
      not-applicable:
        - {cluster: {service: mscs}, nodes: [{os: {release: rhel-7}}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: rhel-8}}]}
    rules:
      - {uses: lvmlockd, caps: technology-preview, failed: lvmlockd is only a Technology Preview on RHEL 7., fix: Use the LVM or clvm agents.}
      - {uses: lvm-activate, caps: technology-preview, failed: LVM-activate is only a Technology Preview on RHEL 7., fix: Use the LVM or clvm agents.}
  - of: solution-875343.any-type
    example: {cluster: {service: pacemaker}, nodes: [{os: {release: rhel-7}}]}
    rules:
      - {uses: filesystem-resource}
  - of: article-3244841.methods
    example: {cluster: {service: pacemaker}, nodes: [{os: {release: rhel-7}}]}
    rules:
      - {uses: gfs2}
      - {uses: gfs2-as-resource}
      - {uses: gfs2-in-fstab, unless_uses: gfs2-as-resource, provided: no cluster resource mounts it}
  - of: article-3244841.one-cluster
    example: {cluster: {service: pacemaker}, nodes: [{os: {release: rhel-7}}]}
    rules:
      - {uses: gfs2-outside-the-cluster, caps: not-supported, failed: GFS2 is mounted outside its cluster., fix: Mount it on the members of one cluster only.}
  - of: article-3252211.protocols
    example: {cluster: {service: pacemaker}, nodes: [{os: {release: rhel-7}}]}
    rules:
      - {uses: gfs2-by-nfs, unless_uses: [gfs2-by-samba, ctdb], provided: "one node at a time mounts it with localflocks, only for the export"}
      - {uses: gfs2-by-samba, unless_uses: gfs2-by-nfs, provided: the file system is not also exported over NFS}
      - {uses: ctdb, unless_uses: gfs2-by-nfs, provided: it is not a CTDB configuration that Red Hat has deprecated}
  - of: article-3252211.one-protocol
    example: {cluster: {service: pacemaker}, nodes: [{os: {release: rhel-7}}]}
    rules:
      - uses: gfs2-by-nfs
        applies: {any: [{uses: gfs2-by-samba}, {uses: ctdb}]}
        caps: not-supported
        failed: One GFS2 file system is exported over both NFS and Samba.
        fix: Export each file system over one protocol only.
        examples:
          fails: [{uses: {gfs2-by-samba: true}}, {uses: {ctdb: true}}]
  - of: article-3252211.one-node
    example: {cluster: {service: pacemaker}, nodes: [{os: {release: rhel-7}}]}
    rules:
      - uses: gfs2-by-nfs-on-several-nodes
        caps: not-supported
        failed: GFS2 is exported over NFS from several nodes at once.
        fix: Mount and export it on one node at a time, with `localflocks`.
  - of: rhel-8-gfs2-guide.at-most-100-tb
    example: {cluster: {resilient_storage: true}, nodes: [{os: {release: rhel-8}}]}
    examples:
      holds: [{cluster: {resilient_storage: true}, nodes: [{os: {release: "windows-nt-4.0"}}, {os: {release: rhel-8}}]}]
      not-applicable:
        - {cluster: {resilient_storage: true}, nodes: [{os: {release: "windows-nt-4.0"}}]}
        - {cluster: {resilient_storage: false}, nodes: [{os: {release: rhel-8}}]}
    rules:
      - uses: gfs2-size-gb
        requires: {uses.gfs2-size-gb: {at_most: 102400}}
        caps: not-supported
        failed: The GFS2 file system is larger than 100 TB.
        fix: Split it into file systems of at most 100 TB, or ask Red Hat.
        examples:
          holds: [{uses: {gfs2-size-gb: 0}}, {uses: {gfs2-size-gb: 102400}}]
          fails: [{uses: {gfs2-size-gb: 102401}}]
