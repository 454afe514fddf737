document: exchange-2007-storage

applies: {workload.product: exchange-server, workload.release: "2007"}

clauses:
  - id: exchange-2007-storage.no-network-attached-storage
    kind: statement
    says: Exchange 2007 does not store data on network-attached storage; the only supported network transport is iSCSI.
    section: opening
    words: network-attached storage is not supported in Exchange 2007
    asked:
      - Exchange 2007 on NAS
      - Can Exchange 2007 databases live on a CIFS or NFS share?
      - We bought a NetApp filer for the mailbox stores, must we connect with iSCSI?
      - Is a UNC path okay for Exchange 2007 storage groups?

  - id: exchange-2007-storage.block-storage
    kind: requirement
    says: A single server and cluster continuous replication store their data on local disks, Fibre Channel or iSCSI.
    section: opening
    words: network-attached storage is not supported in Exchange 2007
    applies: {any: [{cluster.service: none}, {workload.topology: cluster-continuous-replication}]}
    requires: {every: {nodes: {in_matrix: exchange-2007-storage.kinds}}}
    caps: not-supported
    why: The page says so without qualification. The rule is not applied to single copy clusters, because the verdict would otherwise be undecided for every KB 810986 cluster whose storage is not stated.
    failed: Exchange data is on network-attached storage.
    fix: "Move it to block storage: direct-attached disks, Fibre Channel or iSCSI."
    asked:
      - Exchange 2007 CCR storage options
      - Can CCR nodes use DAS or an FC SAN?
      - We want to move our standalone Exchange 2007 store to a NAS share, is that supported?
      - Which disk types may hold EDB files and logs in a CCR cluster?
    examples:
      holds:
        - {workload: {product: exchange-server, release: "2007"}, cluster: {service: none}, nodes: [{data_storage: iscsi}, {data_storage: direct-attached}, {data_storage: fibre-channel}, {data_storage: pass-through}, {data_storage: fixed-virtual-disk}]}
      fails:
        - {workload: {product: exchange-server, release: "2007"}, cluster: {service: none}, nodes: [{data_storage: iscsi}, {data_storage: network-attached}]}
        - {workload: {product: exchange-server, release: "2007", topology: cluster-continuous-replication}, cluster: {service: mscs}, nodes: [{data_storage: network-attached}]}
      unknown:
        - {workload: {product: exchange-server, release: "2007"}, cluster: {service: none}, nodes: [{}]}
        - {workload: {product: exchange-server, release: "2007"}, cluster: {service: none}, nodes: [{data_storage: dynamic-virtual-disk}]}
      not-applicable:
        - {workload: {product: exchange-server, release: "2007", topology: single-copy-cluster}, cluster: {service: mscs}, nodes: [{data_storage: network-attached}]}
        - {workload: {product: exchange-server, release: "2010"}, cluster: {service: none}, nodes: [{data_storage: network-attached}]}
        - {workload: {product: other, release: "2007"}, cluster: {service: none}, nodes: [{data_storage: network-attached}]}
