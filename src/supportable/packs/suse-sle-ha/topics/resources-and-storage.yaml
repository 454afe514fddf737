# What the cluster manages, and where its data lies.
parts:
  - of: doc-sleha-concepts.guests
    rules:
      - {uses: guests-as-resources}
      - {uses: xen-guests-as-resources}
  - of: doc-sleha-agents.your-own
    rules:
      - {uses: own-resource-agents}
  - of: doc-sleha-resources.systemd
    rules:
      - {uses: systemd-resources, provided: only the cluster starts and stops them}
  - of: doc-sleha-load-balancing.technologies
    rules:
      - {uses: haproxy-or-lvs}
  - of: doc-sleha-nfs.server
    rules:
      - {uses: clustered-nfs-server}
  - of: doc-sleha-concepts.agents
    rules:
      - {uses: apache-resource}
      - {uses: ipv6-address-resource}
  - of: ha-16-overview.agents
    rules:
      - {uses: apache-resource}
      - {uses: ipv6-address-resource}
      - {uses: clustered-nfs-server}
  - of: doc-sleha-concepts.storage
    rules:
      - {uses: san}
      - {uses: drbd}
      - {uses: cluster-lvm}
      - {uses: ocfs2}
      - {uses: cluster-without-shared-disks}
  - of: ha-16-overview.storage
    rules:
      - {uses: san}
      - {uses: drbd}
      - {uses: cluster-lvm}
  - of: ha-16-changes.file-systems
    rules:
      - {uses: ocfs2, applies: {some: {nodes: {nodes.os.release: sles-16}}}, caps: not-supported, failed: SLE HA 16 has no OCFS2., fix: Move the data to GFS2.}
      - {uses: gfs2, applies: {some: {nodes: {nodes.os.release: sles-16}}}}
      - {uses: read-only-gfs2}
  - of: doc-sleha-gfs2.shared
    rules:
      - {uses: gfs2}
  - of: sle-ha-15-sp6-gfs2.read-only
    rules:
      - uses: gfs2
        requires: {uses: read-only-gfs2}
        caps: not-supported
        failed: Up to SLE HA 15 SP6 writing to GFS2 is not supported.
        fix: Use OCFS2, or move to SLE HA 15 SP7 or 16.
      - {uses: read-only-gfs2}
  - of: doc-sleha-ocfs2.with-pacemaker
    rules:
      - {uses: o2cb, caps: not-supported, failed: OCFS2 runs on the o2cb stack., fix: Run it with Pacemaker.}
  - of: doc-sleha-cluster-md.levels
    rules:
      - {uses: cluster-md}
      - {uses: cluster-md-raid-10, caps: requirement-not-met, failed: RAID 10 of Cluster MD is only a technology preview., fix: Use RAID 1.}
  - of: doc-sleha-upgrade.lvmlockd
    rules:
      - {uses: clvmd, caps: not-supported, failed: Cluster LVM is locked by clvmd., fix: Change to lvmlockd.}
      - {uses: lvmlockd}
  - of: doc-sleha-concepts.samba
    rules:
      - {uses: ctdb}
  - of: doc-sleha-requirements.nfs
    rules:
      - {uses: external-nfs-share, provided: all nodes reach it by redundant paths}
