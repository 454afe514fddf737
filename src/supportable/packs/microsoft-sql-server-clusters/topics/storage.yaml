# Disks, shares and file systems.
parts:
  - of: sql-server-requirements.storage
    rules:
      - {uses: san}
      - {uses: iscsi}
      - {uses: fibre-channel}
      - {uses: smb-storage}
      - {uses: local-program-files}
      - {uses: local-tempdb, provided: the path of tempdb exists on every node}
      - uses: local-disks
        requires: {any: [{workload.topology: {is_not: failover-cluster-instance}}, {cluster.storage_spaces_direct: true}]}
        caps: not-supported
        failed: A failover cluster instance needs shared storage; only tempdb may be local.
        fix: Use a SAN, Storage Spaces Direct or an SMB share, or an availability group.
      - uses: nfs
        caps: requirement-not-met
        failed: NFS is not among the kinds of storage that SQL Server supports on Windows.
        fix: Use local disks, a SAN, Storage Spaces Direct or an SMB share.

  - of: sql-server-requirements.drives
    rules:
      - uses: sector-size-bytes
        requires: {uses.sector-size-bytes: [512, 4096]}
        caps: not-supported
        failed: SQL Server supports sectors of 512 bytes and 4 KB only.
        fix: Use other drives, or set ForcedPhysicalSectorSizeInBytes in the registry.
      - id: analysis-services
        uses: [analysis-services, smb-storage]
        caps: not-supported
        failed: The data of Analysis Services cannot lie on an SMB share.
        fix: Use local disks, a SAN or Storage Spaces Direct.

  - of: sql-server-smb.paths
    rules:
      - {uses: smb-storage, applies: {workload.release: {at_most: sql-server-2014}}}
      - {uses: unc-paths, provided: the share is on another machine}
      - {uses: storage-on-scale-out-file-server, provided: the file server runs on other nodes}
      - uses: mapped-drives
        caps: not-supported
        failed: Database files cannot lie on a mapped network drive.
        fix: Name an ordinary share by its UNC path.
      - uses: administrative-shares
        caps: not-supported
        failed: Database files cannot lie on an administrative share.
        fix: Name an ordinary share by its UNC path.
      - id: filestream
        uses: [filestream, smb-storage]
        caps: not-supported
        failed: FILESTREAM is not supported on an SMB share.
        fix: Put this database on disks.

  - of: sql-linux-failover-cluster-instances.storage
    rules:
      - {uses: iscsi}
      - {uses: smb-storage}
      - uses: local-tempdb
        caps: not-supported
        failed: On Linux not even tempdb of a failover cluster instance may be local.
        fix: Put it on the shared storage.
      - uses: local-disks
        caps: not-supported
        failed: A failover cluster instance needs shared storage.
        fix: Use iSCSI, NFS or SMB, or an availability group.

  - of: sql-linux-installation.file-systems
    rules:
      - {uses: nfs, provided: NFS is of version 4.2 or later}
      - uses: nfs-version
        requires: {uses.nfs-version: {at_least: "4.2"}}
        caps: not-supported
        failed: SQL Server on Linux does not support NFS {uses.nfs-version}.
        fix: Use NFS 4.2 or later.
      - uses: unlisted-file-system
        caps: not-supported
        failed: SQL Server on Linux does not support this file system.
        fix: Use XFS or ext4, or NFS 4.2 or later.

  - of: kb4047326.systems-and-file-systems
    rules:
      - {uses: ntfs, applies: {some: {nodes: {nodes.os.release: {family: windows}}}}}
      - {uses: refs, applies: {some: {nodes: {nodes.os.release: {family: windows}}}}}
      - uses: unlisted-file-system
        caps: limited-or-none
        failed: SQL Server does not support this file system.
        fix: Use NTFS or ReFS on Windows, XFS or ext4 on Linux.
