document: sql-linux-cross-platform

applies: {workload.product: sql-server, workload.topology: availability-group}

clauses:
  - id: sql-linux-cross-platform.dxenterprise
    kind: statement
    says: For high availability with an availability group across Windows and Linux, Microsoft refers to DH2i DxEnterprise.
    section: opening note
    words: are available with DH2i DxEnterprise
    applies: {cluster.service: dxenterprise}
    asked:
      - HA for a mixed Windows and Linux AG?
      - Can a cross-platform availability group fail over automatically?
      - We need failover between SQL Server on Windows and on RHEL, which cluster manager does that?
      - What does Microsoft suggest for a heterogeneous Always On setup, DH2i?
