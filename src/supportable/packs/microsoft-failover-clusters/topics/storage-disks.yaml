# The disks of Windows clusters: how they are attached, formatted and protected.
parts:
  - of: booting-from-san.by-its-vendor
    rules:
      - {uses: boot-from-san, provided: the SAN's vendor supports booting from it}

  - of: extending-cluster-disks.online
    rules:
      - {uses: extending-cluster-disks, applies: {some: {nodes: {nodes.virtual: false}}}, provided: the storage can grow the LUN}

  - of: cluster-shared-volumes.no-fat
    rules:
      - uses: fat
        applies: {cluster.shared_volumes: true}
        caps: not-supported
        failed: A Cluster Shared Volume cannot be formatted with FAT.
        fix: Use NTFS or ReFS.
      - id: refs-on-2012
        uses: refs
        applies: {cluster.shared_volumes: true, some: {nodes: {nodes.os.release: windows-server-2012}}}
        caps: not-supported
        failed: On Windows Server 2012 a Cluster Shared Volume cannot be formatted with ReFS.
        fix: Use NTFS.
      - uses: refs
        applies: {cluster.shared_volumes: true, cluster.storage_spaces_direct: false, some: {nodes: {nodes.os.release: {at_least: windows-server-2012-r2}}}}
        provided: you accept redirected I/O where the volume is on a SAN

  - of: cluster-shared-volumes.no-witness
    rules:
      - uses: csv-as-witness
        caps: not-supported
        failed: A Cluster Shared Volume cannot be the witness disk.
        fix: Give the witness a small disk of its own.

  - of: cluster-shared-volumes.system-drive
    rules:
      - {uses: same-system-drive-letter}
      - uses: different-system-drive-letters
        applies: {cluster.shared_volumes: true}
        caps: not-as-asked
        failed: The nodes have different letters for their system drives.
        fix: Install Windows on the same letter everywhere.

  - of: clustering-requirements.basic-disks
    rules:
      - {uses: basic-disks}
      - {uses: ntfs}
      - {uses: refs}

  - of: clustering-requirements.shared-storage
    rules:
      - {uses: san, applies: {cluster.storage_spaces_direct: false}}
      - {uses: iscsi, applies: {cluster.storage_spaces_direct: false}}
      - {uses: fibre-channel, applies: {cluster.storage_spaces_direct: false}}
      - {uses: shared-sas, applies: {cluster.storage_spaces_direct: false}}
      - {uses: multipath-io, applies: {cluster.storage_spaces_direct: false}}

  - of: clustering-requirements.one-storage-stack
    rules:
      - {uses: identical-storage-stack}
      - {uses: different-hbas, provided: the storage vendor confirms the mix}
      - uses: different-storage-drivers
        caps: not-as-asked
        failed: The storage software or firmware differs between the nodes.
        fix: Install the same version on all.

  - of: clustering-requirements.one-cluster-a-device
    rules:
      - {uses: lun-masking}
      - uses: lun-shared-between-clusters
        caps: not-as-asked
        failed: Servers of different clusters reach the same disk.
        fix: Give each cluster LUNs of its own, by masking or zoning.

  - of: bitlocker-in-clusters.volumes
    rules:
      - {uses: bitlocker}

  - of: deduplication.in-clusters
    rules:
      - uses: deduplication
        unless_uses: [nested-resiliency, mirror-accelerated-parity]
        applies: {not: {any: [{workload.product: hyper-v}, {workload.topology: scale-out-file-server}]}}
        provided: every node has the feature and the volume has one tier
      - id: refs-on-2016
        uses: [deduplication, refs]
        applies: {some: {nodes: {nodes.os.release: windows-server-2016}}}
        caps: not-supported
        failed: Windows Server 2016 does not deduplicate ReFS.
        fix: Use NTFS, or upgrade the nodes.
      - id: several-tiers
        uses: [deduplication, mirror-accelerated-parity]
        caps: not-supported
        failed: Data Deduplication is not supported on volumes with several tiers.
        fix: Deduplicate volumes with one tier only.
      - {id: on-refs, uses: [deduplication, refs], unless_uses: nested-resiliency, provided: every node has the feature and the volume has one tier}
      - {id: on-ntfs, uses: [deduplication, ntfs], unless_uses: nested-resiliency, provided: every node has the feature and the volume has one tier}

  - of: deduplication-workloads.any
    rules:
      - id: virtual-desktops
        uses: [deduplication, vdi]
        unless_uses: [nested-resiliency, mirror-accelerated-parity]
        provided: every node has the feature and the volume has one tier
      - id: virtual-machines
        uses: deduplication
        unless_uses: [vdi, nested-resiliency, mirror-accelerated-parity]
        applies: {workload.product: hyper-v}
        provided: "every node has the feature, the volume has one tier and you tested the speed"
