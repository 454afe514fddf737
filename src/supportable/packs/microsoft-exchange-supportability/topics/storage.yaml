# The disks, volumes and files of Exchange.
parts:
  - of: exchange-2007-storage.no-network-attached-storage
    rules:
      - uses: nas-storage
        caps: not-supported
        failed: Exchange data lies on network-attached storage.
        fix: "Move it to block storage: direct-attached disks, Fibre Channel or iSCSI."

  - of: exchange-2010-storage.architectures
    rules:
      - {uses: local-disks}
      - {uses: san}
      - {uses: iscsi}
      - {uses: fibre-channel}

  - of: exchange-storage.volumes
    rules:
      - {uses: local-disks}
      - {uses: san}
      - {uses: iscsi}
      - {uses: fibre-channel}
      - {uses: exchange-on-ntfs}
      - {uses: refs, provided: the program files of Exchange are on NTFS}
      - {uses: bitlocker}
      - uses: exchange-on-fat
        caps: requirement-not-met
        failed: Exchange supports NTFS and ReFS only.
        fix: Format the volume with one of them.

  - of: exchange-storage.integrity-features
    rules:
      - {uses: refs-without-integrity-streams}
      - uses: refs-integrity-streams
        caps: requirement-not-met
        failed: The integrity features of ReFS are on for database files.
        fix: Switch them off for these files, or for their volume.

  - of: exchange-storage.disks
    rules:
      - {uses: exchange-disk-layout}
      - {uses: exchange-mount-points}

  - of: exchange-storage.drives
    rules:
      - {uses: exchange-raid}
      - {uses: exchange-drive-types}
      - {uses: exchange-on-storage-spaces}
      - {uses: exchange-allocation-unit}
      - {uses: exchange-sector-size, provided: all copies of a database lie on one type of disk}

  - of: exchange-storage.files
    rules:
      - {uses: shared-database-volume, applies: {workload.topology: database-availability-group}}
      - uses: database-size-gb
        requires: {uses.database-size-gb: {at_most: 16384}}
        caps: requirement-not-met
        failed: A database is larger than about 16 TB.
        fix: Spread its mailboxes over several.

  - of: exchange-storage.deduplication-by-the-array
    rules:
      - {uses: array-deduplication}

  - of: exchange-virtualization.iscsi-in-the-guest
    rules:
      - {uses: exchange-in-guest-iscsi}
