document: KB317173

# The heading of the article says that network-attached storage is not supported; its text lets Exchange 2003 use it under conditions.
applies: {workload.product: exchange-server}

clauses:
  - id: kb317173.no-network-attached-storage
    kind: requirement
    says: Exchange 2000 and earlier do not store databases on network-attached storage that is accessed through a mapped share or a network path.
    section: opening
    words: "[paraphrase: network-attached storage by share or UNC path is not supported]"
    applies: {workload.release: {at_most: "2000"}}
    requires: {every: {nodes: {nodes.data_storage: {is_not: network-attached}}}}
    caps: not-supported
    failed: Databases are on network-attached storage[ ({nodes})].
    fix: Move the databases to disks that Windows sees as local (a SAN, or disks in the server).
    why: The article uses these words without qualification for these releases.
    asked:
      - Exchange 2000 databases on NAS
      - Can Exchange 5.5 keep its store on a UNC path?
      - We want to move the EDB files to a NetApp filer share, is that supported?
      - Is a mapped SMB or CIFS drive OK for old Exchange data?
    examples:
      holds:
        - {workload: {product: exchange-server, release: "2000"}, nodes: [{data_storage: direct-attached}]}
        - {workload: {product: exchange-server, release: "5.5"}, nodes: [{data_storage: direct-attached}]}
      fails:
        - {workload: {product: exchange-server, release: "2000"}, nodes: [{data_storage: network-attached}]}
        - {workload: {product: exchange-server, release: "2000"}, nodes: [{data_storage: direct-attached}, {data_storage: network-attached}]}
      unknown:
        - {workload: {release: "2000"}, nodes: [{data_storage: direct-attached}]}
      not-applicable:
        - {workload: {product: exchange-server, release: "2003"}, nodes: [{data_storage: direct-attached}]}

  - id: kb317173.exchange-2003
    kind: statement
    says: Exchange 2003 may store databases on network-attached storage if the device is qualified for Windows and its vendor supplies what is missing; see KB 839687.
    section: More information
    words: "[paraphrase: 2003 may, with a qualified device and extra software]"
    applies: {workload.release: "2003"}
    stance: allowed
    asked:
      - Exchange 2003 on NAS storage
      - Can Exchange 2003 databases live on a file share?
      - We have a Windows Storage Server appliance, may it hold our 2003 mailbox stores?
      - Under what conditions is an SMB filer supported for E2K3?
