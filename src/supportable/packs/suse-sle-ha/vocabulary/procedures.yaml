# How changes are carried out.

procedures:
  - field: nodes.os.release
    before: {nodes.os.release: sles-12, cluster.service: pacemaker}
    title: Upgrade {nodes} to {value}
    how: The whole cluster is stopped for it (`crm cluster stop` on each node), and there is no way back. Look up from which service pack SUSE supports it.
    order: "Stop the cluster, upgrade all nodes, and start it again: SUSE supports no cluster of both releases."
    next_only: true
    work: offline-upgrade
    source: SUSE, SLE High Availability Administration Guide, on upgrading a cluster, 2026-07-17
    rank: 40

  - field: nodes.os.service_pack
    before: {nodes.os.release: sles-15, cluster.service: pacemaker}
    how: One node at a time, all within a week, skipping two service packs at most. From one that is out of general support, look up whether SUSE has the cluster stopped for it.
    source: SUSE, SLE High Availability Administration Guide, on upgrading a cluster, 2026-07-17
    rank: 10
