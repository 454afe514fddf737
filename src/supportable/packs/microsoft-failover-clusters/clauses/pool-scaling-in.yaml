document: pool-scaling-in

applies: {cluster.service: mscs, cluster.storage_spaces_direct: true}

clauses:
  - id: pool-scaling-in.enough-left
    kind: statement
    says: A server may be removed from Storage Spaces Direct if the remaining servers have enough capacity and are enough in number for the volumes' resiliency.
    section: Requirements
    words: you must have enough storage capacity in the remaining servers
    stance: allowed
    asked:
      - Shrink S2D cluster
      - Can I permanently remove a node from Storage Spaces Direct?
      - Remove-ClusterNode with CleanUpDisks fails going from three hosts to two, why?
      - What conditions apply to decommissioning a hyperconverged server?
