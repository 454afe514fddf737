# How changes are carried out.

procedures:
  - field: nodes.os.release
    before: {nodes.os.release: {at_least: windows-server-2012-r2}, cluster.service: mscs}
    title: Upgrade {nodes} to {value}
    how: "A rolling upgrade: one node at a time, all within four weeks, then `Update-ClusterFunctionalLevel`, which cannot be undone. Not for guests that share a virtual disk file."
    order: Upgrade one node at a time. Microsoft allows two releases in one cluster for that time only.
    next_only: true
    source: Microsoft, Cluster operating system rolling upgrade, 2025-03-19
    rank: 20

  - field: nodes.os.release
    before: {nodes.os.release: {at_least: windows-server-2012-r2}, cluster.service: mscs}
    how: A rolling upgrade of the old cluster would go only one release at a time.
    beside: true
    source: Microsoft, Cluster operating system rolling upgrade, 2025-03-19
    rank: 20

  - field: nodes.os.release
    before: {nodes.os.release: {family: windows}, cluster.service: mscs}
    after: {nodes.os.release: {at_least: windows-server-2008}}
    how: These releases of Windows cannot be in one cluster.
    beside: true
    source: Microsoft, Cluster operating system rolling upgrade, 2025-03-19
    rank: 20
