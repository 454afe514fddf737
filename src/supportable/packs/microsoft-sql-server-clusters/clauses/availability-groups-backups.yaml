document: availability-groups-backups

applies: {workload.product: sql-server, workload.topology: availability-group}

clauses:
  - id: availability-groups-backups.kinds
    kind: statement
    says: A secondary replica supports log backups and copy-only full backups; starting with SQL Server 2025, also differential and regular full backups.
    section: Backup types supported on secondary replicas
    words: Differential backups aren't supported on secondary replicas
    asked:
      - Which backups can run on an AG secondary?
      - Can I take a differential backup on an Always On secondary replica?
      - BACKUP DATABASE fails on the secondary unless I add COPY_ONLY, why?
      - Can we offload full and transaction log backups to the standby SQL Server?
