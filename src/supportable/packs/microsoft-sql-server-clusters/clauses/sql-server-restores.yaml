document: sql-server-restores

applies: {workload.product: sql-server}

clauses:
  - id: sql-server-restores.upwards
    kind: statement
    says: A backup of a user database from SQL Server 2005 or later can be restored on a newer release, never on an older one; backups of master, model and msdb only on the same release.
    section: opening
    words: backups cannot be restored by any earlier version
    asked:
      - Restore a backup to an older SQL Server version?
      - Can I restore a SQL Server 2008 .bak file on 2022?
      - RESTORE says the backup was made on an incompatible version, can I downgrade it?
      - Can system databases like master and msdb be restored onto a newer release?
      - Will a SQL Server 2000 backup restore directly on a current version?
