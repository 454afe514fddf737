document: pve-storage

applies: {some: {nodes: {nodes.hypervisor: proxmox-ve}}}

clauses:
  - id: pve-storage.shared
    kind: statement
    says: Proxmox VE hosts can share NFS, CIFS, iSCSI, Ceph, and LVM on iSCSI or Fibre Channel, but not LVM-thin.
    section: Storage Types
    words: "[the column Shared of the table of storage types]"
    asked:
      - Proxmox shared storage types
      - Can PVE use our existing FC SAN?
      - Coming from VMFS, can we put thin-provisioned LVM on a LUN shared by all Proxmox nodes?
      - Will a Synology or TrueNAS SMB or NFS export work as cluster datastore?
