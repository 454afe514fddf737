document: pve-replication

applies: {some: {nodes: {nodes.hypervisor: proxmox-ve}}}

clauses:
  - id: pve-replication.with-ha
    kind: statement
    says: Proxmox VE high availability may rely on replication of local ZFS storage; data written since the last replication may be lost.
    section: Storage Replication
    words: High-Availability is allowed in combination with storage replication
    asked:
      - Proxmox HA with ZFS replication
      - Can PVE do HA without shared storage?
      - After a failover the VM was missing its last minutes of data, is that normal with pvesr?
      - What RPO do I get with replicated local disks instead of Ceph?
