document: availability-groups-listeners

applies: {workload.product: sql-server, workload.topology: availability-group, cluster.service: mscs}

clauses:
  - id: availability-groups-listeners.several
    kind: statement
    says: SQL Server creates one listener for an availability group; additional listeners are created with the cluster tools.
    section: Limitations and Restrictions
    words: some customer scenarios require multiple listeners for one availability group
    stance: allowed
    asked:
      - Multiple listeners for one AG?
      - Can a SQL Server availability group have two listener names?
      - SSMS will not let me add a second listener, can I create a client access point in Failover Cluster Manager?
      - How do I give an Always On group an additional virtual network name?
