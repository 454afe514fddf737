# The storage of Exchange 2007. Pass-through and fixed virtual disks are those that exchange-2007-virtualization names for guests.
matrix: exchange-2007-storage.kinds
document: exchange-2007-storage
section: opening
words: The only network-based storage transport supported for Exchange 2007 is iSCSI
unlisted: unknown
unlisted_why: The copy is truncated at the first disk type; what follows it was not read.
columns: [nodes.data_storage]
rows:
  - {id: disks-and-san, nodes.data_storage: [direct-attached, iscsi, fibre-channel]}
  - {id: presented-by-a-hypervisor, nodes.data_storage: [pass-through, fixed-virtual-disk]}
  - {id: network-attached, nodes.data_storage: network-attached, listed: false}
