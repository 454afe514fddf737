document: exchange-windows-server-backup

applies: {workload.product: exchange-server, workload.release: {at_least: "2016"}}

clauses:
  - id: exchange-windows-server-backup.local-only
    kind: statement
    says: Windows Server Backup runs on the Exchange server itself and does not take remote VSS backups; it may write to a network share.
    section: opening
    words: you can't use the plug-in to take remote VSS backups
    stance: not-allowed
    asked:
      - Remote backup of Exchange with Windows Server Backup
      - Can WSB back up a DAG member from another server?

  - id: exchange-windows-server-backup.whole-volumes
    kind: statement
    says: Windows Server Backup restores Exchange as an application only from a backup of whole volumes, and only all its databases together.
    section: opening
    words: You can't restore a single database
    stance: not-allowed
    asked:
      - Restore one database with Windows Server Backup
      - Can WSB back up only the database folder?

  - id: exchange-windows-server-backup.no-recovery-database
    kind: statement
    says: Windows Server Backup does not restore into a recovery database (RDB).
    section: opening
    words: The restore process doesn't support the Exchange recovery database (RDB)
    stance: not-allowed
    asked:
      - Windows Server Backup and the recovery database
      - Can WSB restore straight into an RDB?

  - id: exchange-windows-server-backup.bare-metal
    kind: statement
    says: Bare metal restores with Windows Server Backup are supported; recovering the server and then its data is recommended.
    section: opening
    words: Bare metal restores are supported when using WSB
    stance: allowed
    asked:
      - Bare metal restore of an Exchange server
      - Can I recover a whole DAG member from a WSB image?
