# Mailbox databases, their copies, and the editions that limit them.
parts:
  - of: exchange-database-copies.places
    rules:
      - {uses: same-copy-paths}
      - {uses: copies-on-separate-members}
      - {uses: several-ad-sites}
      - uses: different-copy-paths
        caps: not-supported
        failed: The copies of a database have different paths or drive letters.
        fix: Use the same path on every member; mount points help.
      - uses: two-copies-on-one-server
        caps: not-supported
        failed: A server cannot hold two copies of one database.
        fix: Put each copy on another member.
      - uses: copy-outside-dag
        caps: not-supported
        failed: A database cannot be replicated outside its DAG.
        fix: Add that server to the DAG.

  - of: exchange-database-copies.lag-and-backup
    rules:
      - {uses: lagged-copy, unless_uses: [replay-lag-days], provided: the replay lag is at most 14 days}
      - {id: lagged-copy-with-known-lag, uses: [lagged-copy, replay-lag-days], applies: {uses.replay-lag-days: {at_most: 14}}}
      - uses: replay-lag-days
        requires: {uses.replay-lag-days: {at_most: 14}}
        caps: not-supported
        failed: A copy can lag 14 days at most.
        fix: Keep backups for what is older.
      - {uses: passive-copy-backup, provided: the backup is Exchange-aware and uses VSS}

  - of: exchange-editions.changes
    rules:
      - id: by-product-key
        uses: upgrade-from-edition
        applies:
          any:
            - {uses.upgrade-from-edition: standard, workload.edition: enterprise}
            - {uses.upgrade-from-edition: [standard-evaluation, enterprise-evaluation], workload.edition: [standard, enterprise]}
      - id: downgrade
        uses: upgrade-from-edition
        applies: {uses.upgrade-from-edition: enterprise, workload.edition: standard}
        caps: not-supported
        failed: A product key cannot turn Enterprise into Standard Edition.
        fix: Install a new server with Standard Edition, and move the mailboxes.
