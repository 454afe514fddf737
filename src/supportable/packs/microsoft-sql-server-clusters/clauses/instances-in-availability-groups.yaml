document: instances-in-availability-groups

applies: {workload.product: sql-server, workload.topology: availability-group, cluster.service: mscs}

clauses:
  - id: instances-in-availability-groups.several
    kind: statement
    says: Each replica of an availability group may be on a stand-alone instance or on a failover cluster instance (FCI), so a group may have several FCIs, each with its own shared storage.
    section: SQL Server failover cluster instances (FCIs) and availability groups
    words: each of those FCIs will require shared storage
    stance: allowed
    asked:
      - Availability group between two FCIs?
      - Can primary and secondary both be clustered instances?
      - We have an FCI in each data centre, may Always On link them?
