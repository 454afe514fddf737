# Storage, witnesses and network names of SQL Server in Azure and on Linux.
parts:
  - of: azure-vm-failover-cluster-instances.premium-file-shares
    rules:
      - uses: database-snapshots
        caps: not-supported
        failed: Premium file shares support no database snapshots.
        fix: Use Azure shared disks.

  - of: azure-vm-failover-cluster-instances.features
    rules:
      - uses: filestream
        requires: {cluster.shared_storage: {none_of: [azure-premium-file-share, azure-elastic-san]}}
        caps: not-supported
        failed: Premium file shares and Elastic SAN do not support FILESTREAM.
        fix: Use Azure shared disks.
      - uses: distributed-transactions
        requires:
          cluster.shared_storage: {none_of: [azure-premium-file-share, azure-elastic-san]}
          cluster.storage_spaces_direct: false
          every: {nodes: {nodes.os.release: {at_least: windows-server-2019}}}
        caps: not-supported
        failed: In Azure MSDTC needs shared disks and Windows Server 2019 or later.
        fix: Use Azure shared disks, on Windows Server 2019 or later.
      - uses: one-availability-zone
      - uses: availability-zones
        applies: {cluster.storage_spaces_direct: true}
        caps: not-supported
        failed: In Azure, Storage Spaces Direct does not span availability zones.
        fix: Use Azure shared disks.
      - {id: zone-redundant-storage, uses: availability-zones, applies: {cluster.storage_spaces_direct: false}, provided: the storage is zone-redundant}

  - of: azure-vm-failover-cluster-instances.storage
    rules:
      - uses: azure-disk-redundancy

  - of: azure-vm-failover-cluster-instances.partners
    rules:
      - uses: datakeeper
      - uses: azure-load-balancer

  - of: azure-vm-clusters.network-names
    rules:
      - {uses: distributed-network-name, applies: {workload.release: {at_least: sql-server-2022}}}
      - {id: updates-of-2019, uses: distributed-network-name, applies: {workload.release: sql-server-2019}, provided: "it has CU2 for an instance, CU8 for a listener"}
      - id: instances-before-2019
        uses: distributed-network-name
        applies: {workload.topology: failover-cluster-instance, workload.release: {at_most: sql-server-2017}}
        caps: not-supported
        failed: A failover cluster instance has a distributed network name from SQL Server 2019 CU2 on.
        fix: Use several subnets, or a load balancer.

  - of: azure-vm-clusters.witness-disk
    rules:
      - uses: csv-as-witness
        caps: not-supported
        failed: A Cluster Shared Volume cannot be the disk witness.
        fix: Give the witness a small disk of its own.

  - of: sql-server-smb.paths
    rules:
      - uses: share-on-own-node
        caps: not-supported
        failed: SQL Server cannot use a share of the node on which it runs.
        fix: Put the file server on other machines.

  - of: sql-linux-basics.smb
    rules:
      - {uses: smb-storage, provided: the share has SMB 3.0 or later}
      - uses: smb-version
        requires: {uses.smb-version: {at_least: "3"}}
        caps: requirement-not-met
        failed: The share does not have SMB 3.0, which SQL Server asks for.
        fix: Use SMB 3.0 or later, on Windows Server or on Samba 4.0 or later.
      - uses: samba-version
        requires: {uses.samba-version: {at_least: "4"}}
        caps: requirement-not-met
        failed: The share is on Samba {uses.samba-version}; SQL Server asks for 4.0 or later.
        fix: Use SMB 3.0 or later, on Windows Server or on Samba 4.0 or later.

  - of: sql-linux-installation.file-systems
    rules:
      - uses: binaries-on-nfs
        caps: not-supported
        failed: Only the directories below /var/opt/mssql may lie on NFS.
        fix: Install the binaries on a local disk.

  - of: sql-linux-second-agent.preview
    rules:
      - uses: ha-agent-v1
      - uses: ha-agent-v2
        caps: requirement-not-met
        failed: The second HA agent is a preview.
        fix: Use the first in production.

  - of: sql-linux-pacemaker-basics.no-witness
    rules:
      - uses: witness-under-pacemaker
        caps: not-supported
        failed: Pacemaker has no witness for an availability group.
        fix: Add a configuration-only replica; it runs on any edition, Express included.

  - of: sql-linux-groups-overview.differences
    rules:
      - uses: no-active-directory
      - uses: distributed-transactions
        caps: not-supported
        failed: Availability groups on Linux have no distributed transactions.
        fix: Run this group on Windows.
