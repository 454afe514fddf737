document: campus-clusters

applies: {all: [{cluster.service: mscs, cluster.storage_spaces_direct: true}, {not: {workload.product: exchange-server}}, {some: {nodes: {nodes.os.release: {at_least: windows-server-2025}}}}]}

clauses:
  - id: campus-clusters.prerequisites
    kind: statement
    says: A campus cluster has exactly two racks, flash drives of one type without HDDs or a cache, and its witness in a third location.
    section: Prerequisites
    words: Don't use HDDs and don't configure a caching tier
    why: The page on topologies says that campus clusters "only support two rack fault domains". For drives and the witness, this page gives no support level.
    stance: required
    asked:
      - S2D campus cluster prerequisites
      - Can a campus cluster use spinning disks or a cache tier?
      - We have three server rooms, can Storage Spaces Direct have a rack in each?
      - Where does the witness go for a two-room S2D cluster?
      - Can I mix NVMe and SSD in a campus cluster?

  - id: campus-clusters.disk-witness
    kind: statement
    says: The witness of a campus cluster may be a disk.
    section: Prerequisites
    words: file share witness, disk witness, cloud witness, or USB witness
    applies: {cluster.witness.kind: disk}
    yields_to:
      - clause: cluster-quorum.no-disk-witness-with-storage-spaces-direct
        rule: narrower-subject
        why: The page on quorum addresses this point directly and rules it out; the other lists all kinds of witness in passing.
    stance: allowed
    asked:
      - Campus cluster disk witness
      - Can an S2D campus cluster use a quorum disk?
      - We have a LUN in a third room, can it be the tiebreaker for our two racks?
      - Is a witness disk a valid quorum option for campus clusters?
