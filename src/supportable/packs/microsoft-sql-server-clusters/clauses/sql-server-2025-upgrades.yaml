document: sql-server-2025-upgrades

applies: {all: [{workload.product: sql-server}, {workload.release: sql-server-2025}, {some: {nodes: {nodes.os.release: {at_least: windows-server-2012}}}}]}

clauses:
  - id: sql-server-2025-upgrades.in-place
    kind: statement
    says: SQL Server 2025 supports in-place upgrades from 2014 SP3, 2016 SP3, 2017, 2019 and 2022; databases of older releases are migrated.
    section: Upgrades from earlier versions to SQL Server 2025
    words: "[the list of versions]"
    asked:
      - Upgrade paths to SQL Server 2025?
      - Can I upgrade SQL Server 2012 directly to 2025 in place?
      - Setup blocks our in-place upgrade from 2019 to 2025, are we on a valid source build?
      - From which versions and service packs can I jump to SQL 2025 without a side-by-side migration?

  - id: sql-server-2025-upgrades.editions
    kind: statement
    says: Setup keeps or upgrades the edition, from Express or Web to Standard to Enterprise; it cannot downgrade from Enterprise or Standard.
    section: Upgrades from earlier versions
    words: "[table of the supported upgrade paths]"
    asked:
      - Downgrade SQL Server 2025 Enterprise to Standard?
      - Can I upgrade Express to Standard with SQL Server 2025 setup?
      - We want cheaper licences when moving to 2025, can we lower the edition without reinstalling?
      - Which SKU changes does the SQL 2025 Edition Upgrade wizard permit?

  - id: sql-server-2025-upgrades.log-shipping
    kind: statement
    says: For a migration, logs can be shipped from a primary on SQL Server 2008 SP3, 2008 R2 SP2 or later to a secondary on 2025, but not back.
    section: Migrate to SQL Server 2025
    words: can't receive changes from primary
    asked:
      - Log shipping from an older version to SQL Server 2025?
      - Can I log ship from SQL Server 2025 back to an earlier release?
      - We want to migrate from 2019 to 2025 by shipping transaction logs, can we fail back after cutover?
      - May the log shipping standby run SQL 2025 while the source is older?
