# Fencing, SBD, quorum, the nodes and their sites.
parts:
  - of: doc-sleha-sbd.softdog
    rules:
      - {uses: softdog, provided: no hardware watchdog is available}
  - of: sle-ha-12-sbd.softdog
    rules:
      - {uses: softdog, provided: no hardware watchdog is available}
  - of: ha-16-requirements.hardware-watchdog
    rules:
      - {uses: softdog, provided: a hardware watchdog replaces softdog before production}
  - of: doc-sleha-sbd.shared-between-clusters
    rules:
      - {uses: shared-sbd-device, provided: at most 255 nodes share the device}
  - of: ha-16-sbd.shared-between-clusters
    rules:
      - {uses: shared-sbd-device, provided: at most 255 nodes share the device}
  - of: doc-sleha-sbd.multipath
    rules:
      - {uses: sbd-multipath}
  - of: ha-16-sbd.diskless
    rules:
      - {uses: cluster-without-shared-disks}
  - of: doc-sleha-sbd.diskless
    rules:
      - uses: stonith-watchdog-timeout-seconds
        applies: {uses.stonith-watchdog-timeout-seconds: 0}
        caps: requirement-not-met
        failed: SBD runs without a disk, and stonith-watchdog-timeout is 0.
        fix: Set it to at least twice SBD_WATCHDOG_TIMEOUT.
      - uses: sbd-watchdog-timeout-seconds
        applies: {cluster.quorum_devices: 1}
        requires: {uses.sbd-watchdog-timeout-seconds: {above: 30}}
        caps: requirement-not-met
        failed: SBD_WATCHDOG_TIMEOUT does not exceed the 30 seconds that QDevice waits by default.
        fix: Set it to 35, for example.
  - of: doc-sleha-sbd.delays
    rules:
      - {uses: fencing-delay}
  - of: doc-sleha-fencing.kdump
    rules:
      - {uses: fence-kdump, provided: a real fencing device other than SBD follows it}
      - uses: fence-kdump-with-sbd
        caps: requirement-not-met
        failed: fence_kdump does not work with SBD.
        fix: Add a power device such as IPMI as the second level of fencing.
      - uses: fence-kdump-alone
        caps: requirement-not-met
        failed: fence_kdump has no real fencing device behind it.
        fix: Add a power device such as IPMI as the second level of fencing.
  - of: doc-sleha-qdevice.server
    rules:
      - {uses: shared-quorum-server, provided: each cluster has a name of its own}
      - {uses: same-cluster-name, caps: requirement-not-met, failed: Clusters of the same name share a QNetd server., fix: Give each a name of its own.}
  - of: ha-16-qdevice.server
    rules:
      - {uses: shared-quorum-server, provided: each cluster has a name of its own}
  - of: doc-sleha-channels.unicast-in-clouds
    rules:
      - {uses: corosync-multicast, caps: requirement-not-met, failed: Corosync uses multicast in a public cloud., fix: Use unicast.}
  - of: doc-sleha-requirements.remote-nodes
    rules:
      - {uses: remote-nodes}
  - of: doc-sleha-requirements.different-hardware
    rules:
      - {uses: different-hardware}
      - {uses: mixed-architectures, caps: not-supported, failed: The nodes have different processor architectures., fix: Use one architecture for all nodes.}
  - of: ha-16-requirements.different-hardware
    rules:
      - {uses: different-hardware}
      - {uses: mixed-architectures, caps: not-supported, failed: The nodes have different processor architectures., fix: Use one architecture for all nodes.}
  - of: doc-sleha-requirements.interface-names
    rules:
      - uses: different-interface-names
        caps: requirement-not-met
        failed: The network interfaces have different names on the nodes.
        fix: Give them the same names on all nodes.
  - of: doc-sleha-requirements.time
    rules:
      - uses: no-time-synchronisation
        caps: requirement-not-met
        failed: The nodes do not synchronise their time.
        fix: Let them use an NTP server outside the cluster.
  - of: doc-sleha-requirements.sudo
    rules:
      - {uses: sudo-user}
  - of: doc-sleha-concepts.scenarios
    rules:
      - {uses: physical-and-virtual-nodes, provided: SUSE lists the hypervisor}
      - {uses: active-active-resources}
      - {uses: booth}
  - of: ha-16-overview.hybrid
    rules:
      - {uses: physical-and-virtual-nodes, provided: SUSE lists the hypervisor}
  - of: sle-ha-12-concepts.hybrid
    rules:
      - {uses: physical-and-virtual-nodes, provided: SUSE lists the hypervisor}
  - of: sle-ha-12-concepts.geo-extension
    rules:
      - {uses: booth, provided: you have the extension for Geo clustering}
  - of: doc-sleha-geo.arbitrator
    rules:
      - {uses: booth-arbitrator}
      - {uses: no-booth-arbitrator, unless_uses: automatic-site-failover, provided: "the tickets are moved by hand, or the number of sites is odd"}
      - uses: [automatic-site-failover, no-booth-arbitrator]
        id: automatic-failover
        caps: requirement-not-met
        failed: Two sites without an arbitrator cannot fail over automatically.
        fix: Add an arbitrator at a third site, or move the tickets by hand.
      - {uses: architecture-per-site, provided: each cluster has one architecture}
