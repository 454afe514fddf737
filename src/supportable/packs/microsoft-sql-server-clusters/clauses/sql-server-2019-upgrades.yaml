document: sql-server-2019-upgrades

applies: {all: [{workload.product: sql-server, workload.release: sql-server-2019}, {some: {nodes: {nodes.os.release: {at_least: windows-server-2008}}}}]}

clauses:
  - id: sql-server-2019-upgrades.in-place
    kind: statement
    says: SQL Server 2019 supports in-place upgrades from 2012 SP4, 2014 SP2, 2016 and 2017; databases of older releases are migrated.
    section: Upgrades from earlier versions
    words: supports upgrade from the following versions
    asked:
      - Upgrade paths to SQL Server 2019?
      - Can I upgrade SQL Server 2008 R2 directly to 2019 in place?
      - Setup blocks our in-place upgrade from 2014 to 2019, are we on a valid source build?
      - From which versions and service packs can I jump to SQL 2019 without a side-by-side migration?

  - id: sql-server-2019-upgrades.editions
    kind: statement
    says: Setup keeps or upgrades the edition, from Express or Web to Standard to Enterprise; it cannot downgrade from Enterprise or Standard.
    section: Upgrades from earlier versions
    words: "[table of the supported upgrade paths]"
    asked:
      - Downgrade SQL Server 2019 Enterprise to Standard?
      - Can I upgrade Express to Standard with SQL Server 2019 setup?
      - We want cheaper licences when moving to 2019, can we lower the edition without reinstalling?
      - Which SKU changes does the SQL 2019 Edition Upgrade wizard permit?

  - id: sql-server-2019-upgrades.log-shipping
    kind: statement
    says: For a migration, logs can be shipped from a primary on SQL Server 2008 SP3, 2008 R2 SP2 or later to a secondary on 2019, but not back.
    section: Migrate to SQL Server 2019
    words: can't receive changes from primary
    asked:
      - Log shipping from an older version to SQL Server 2019?
      - Can I log ship from SQL Server 2019 back to an earlier release?
      - We want to migrate from 2014 to 2019 by shipping transaction logs, can we fail back after cutover?
      - May the log shipping standby run SQL 2019 while the source is older?
