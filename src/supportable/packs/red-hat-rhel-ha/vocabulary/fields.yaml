fields:
  cluster.architecture_reviewed:
    kind: boolean
    meaning: whether the operating system vendor has reviewed the configuration of a multi-site cluster and supports it
    question: Has the operating system vendor approved this multi-site cluster?
    collect: ask the administrator for the vendor's review
  cluster.broadcast_over_ipv6:
    kind: boolean
    meaning: whether corosync uses broadcast over IPv6
    collect: {how: "`broadcast` and the addresses in `/etc/corosync/corosync.conf`", platform: linux, read_by: corosync-conf}
  cluster.disaster_recovery_site:
    kind: boolean
    meaning: whether the cluster is the secondary site of another and is used only for disaster recovery
    question: Is this cluster used only for disaster recovery of another?
  hardware.rhel_certified:
    kind: boolean
    meaning: whether the hardware, hypervisor or provider is certified for the release of RHEL
    collect: look each up in Red Hat's catalogue of certified systems
  nodes.cman_version:
    kind: version
    meaning: the version and release of the cman package
    collect: {how: "`rpm -q cman`", platform: linux}
