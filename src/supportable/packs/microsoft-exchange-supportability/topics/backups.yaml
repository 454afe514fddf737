# What Windows Server Backup can do for Exchange.
parts:
  - of: exchange-windows-server-backup.local-only
    example: {workload: {product: exchange-server, release: "2016"}}
    examples:
      holds: [{workload: {product: exchange-server, release: "2019"}}]
      not-applicable:
        - {workload: {product: sql-server, release: subscription-edition}}
        - {workload: {product: exchange-server, release: "2013"}}
    rules:
      - uses: wsb-remote-backup
        caps: not-supported
        failed: Windows Server Backup cannot back up Exchange from another server.
        fix: Run it on the server itself; it may write to a network share.

  - of: exchange-windows-server-backup.whole-volumes
    example: {workload: {product: exchange-server, release: "2016"}}
    rules:
      - uses: wsb-single-database-restore
        caps: not-supported
        failed: Windows Server Backup cannot restore a single database.
        fix: Restore all databases of the backup, or restore to another location and copy the files.
      - {uses: wsb-folder-backup, provided: "a file-level restore is enough, because there is no application-level restore"}

  - of: exchange-windows-server-backup.no-recovery-database
    example: {workload: {product: exchange-server, release: "2016"}}
    rules:
      - uses: wsb-recovery-database
        caps: not-supported
        failed: Windows Server Backup does not restore into a recovery database.
        fix: Restore to another location, and copy the files into the folders of the recovery database.

  - of: exchange-windows-server-backup.bare-metal
    example: {workload: {product: exchange-server, release: "2016"}}
    rules:
      - {uses: wsb-bare-metal-restore}
