# The storage architectures of Exchange 2010, as far as the copy of the table goes. Pass-through and fixed virtual disks are ways in
# which a hypervisor presents them.
matrix: exchange-2010-storage.architectures
document: exchange-2010-storage
section: Storage Architectures
words: The table below describes supported storage architectures
unlisted: unknown
unlisted_why: The copy is truncated in the third row; what follows it was not read.
columns: [nodes.data_storage]
rows:
  - {id: disks-and-san, nodes.data_storage: [direct-attached, iscsi, fibre-channel]}
  - {id: presented-by-a-hypervisor, nodes.data_storage: [pass-through, fixed-virtual-disk]}
