# Fencing, SBD, quorum and the interconnect.
parts:
  - of: article-7034141.softdog
    rules:
      - {uses: softdog, provided: you accept that softdog may not reset a starved node}
  - of: article-3099231.disk-is-optional
    rules:
      - {uses: cluster-without-shared-disks, applies: {cluster.sbd_devices: 0}}
  - of: article-2800691.shared-disk
    rules:
      - uses: sbd-disk-not-shared
        caps: not-supported
        failed: Not every node can write to the disk of SBD.
        fix: Share one block device among all nodes, with write access.
  - of: article-2800691.storage-is-the-customers
    rules:
      - {uses: san, provided: the disk of SBD serves nothing else}
  - of: article-3078811.data-disks
    rules:
      - {uses: scsi-fencing, unless_uses: [fencing-only-disk, cluster-without-shared-disks], provided: every application uses the shared disks that it fences}
      - uses: [fencing-only-disk, scsi-fencing]
        id: fencing-only-disk
        caps: not-supported
        failed: SCSI reservations fence no disk that the applications use.
        fix: Let the agent control the shared data disks, or fence by power or SBD.
      - uses: [cluster-without-shared-disks, scsi-fencing]
        id: no-shared-disks
        caps: not-supported
        failed: Without shared disks, SCSI reservations fence nothing that the applications use.
        fix: Fence by power or SBD.
  - of: rhel-8-quorum.options
    rules:
      - uses: auto-tie-breaker
        requires: {cluster.quorum_devices: 0}
        caps: not-supported
        failed: auto_tie_breaker cannot be combined with a quorum device.
        fix: Use one of the two.
      - {uses: wait-for-all}
  - of: rhel-10-quorum-devices.for-several-clusters
    rules:
      - {uses: shared-quorum-server}
      - {uses: quorum-algorithm}
  - of: node-2823861.virtual-or-physical
    rules:
      - {uses: virtual-quorum-server}
  - of: node-2823861.rhel-7-and-8
    rules:
      - {uses: quorum-server-release, applies: {uses.quorum-server-release: [rhel-7, rhel-8]}}
  - of: article-3071021.stop-to-add-a-node-with-udpu
    rules:
      - uses: adding-nodes-online
        caps: requirement-not-met
        failed: With udpu no node can be added while the cluster runs.
        fix: Stop the whole cluster, and start it with the new list of members.
  - of: article-3068841.no-dedicated-network
    rules:
      - {uses: shared-interconnect}
  - of: article-3068841.teaming
    rules:
      - {uses: nic-teaming}
