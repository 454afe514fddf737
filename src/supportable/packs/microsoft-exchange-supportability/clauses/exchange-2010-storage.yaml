document: exchange-2010-storage

applies: {workload.product: exchange-server, workload.release: "2010"}

clauses:
  - id: exchange-2010-storage.architectures
    kind: requirement
    says: Exchange 2010 data is on direct-attached disks or a SAN (iSCSI, Fibre Channel).
    section: Storage Architectures
    words: The table below describes supported storage architectures
    requires: {every: {nodes: {in_matrix: exchange-2010-storage.architectures}}}
    caps: not-supported
    why: The table lists what is supported. Its end was not read, so other storage is left open.
    failed: "Exchange data is on storage that is not listed[: {nodes}]."
    fix: "Move it to block storage: direct-attached disks, Fibre Channel or iSCSI."
    asked:
      - Exchange 2010 supported storage types
      - Can Exchange 2010 databases go on NAS or NFS?
      - Buying storage for a 2010 DAG, is DAS okay or do we need a SAN?
      - Are FC and iSCSI LUNs both fine for Exchange 2010 mailbox stores?
    examples:
      holds:
        - {workload: {product: exchange-server, release: "2010"}, nodes: [{data_storage: iscsi}, {data_storage: direct-attached}, {data_storage: fibre-channel}, {data_storage: pass-through}, {data_storage: fixed-virtual-disk}]}
      unknown:
        - {workload: {product: exchange-server, release: "2010"}, nodes: [{data_storage: iscsi}, {data_storage: network-attached}]}
      not-applicable:
        - {workload: {product: other, release: "2010"}, nodes: [{data_storage: iscsi}]}
        - {workload: {product: exchange-server, release: "2013"}, nodes: [{data_storage: iscsi}]}
