document: sql-server-2022-upgrades

applies: {all: [{workload.product: sql-server}, {workload.release: sql-server-2022}, {some: {nodes: {nodes.os.release: {at_least: windows-server-2012}}}}]}

clauses:
  - id: sql-server-2022-upgrades.in-place
    kind: statement
    says: SQL Server 2022 supports in-place upgrades from 2012 SP4, 2014 SP3, 2016 SP3, 2017 and 2019; databases of older releases are migrated.
    section: Upgrades from earlier versions to SQL Server 2022
    words: "[the list of versions]"
    asked:
      - Upgrade paths to SQL Server 2022?
      - Can I upgrade SQL Server 2008 R2 directly to 2022 in place?
      - Setup blocks our in-place upgrade from 2016 to 2022, are we on a valid source build?
      - From which versions and service packs can I jump to SQL 2022 without a side-by-side migration?

  - id: sql-server-2022-upgrades.editions
    kind: statement
    says: Setup keeps or upgrades the edition, from Express or Web to Standard to Enterprise; it cannot downgrade from Enterprise or Standard.
    section: Upgrades from earlier versions
    words: "[table of the supported upgrade paths]"
    asked:
      - Downgrade SQL Server 2022 Enterprise to Standard?
      - Can I upgrade Express to Standard with SQL Server 2022 setup?
      - We want cheaper licences when moving to 2022, can we lower the edition without reinstalling?
      - Which SKU changes does the SQL 2022 Edition Upgrade wizard permit?

  - id: sql-server-2022-upgrades.log-shipping
    kind: statement
    says: For a migration, logs can be shipped from a primary on SQL Server 2008 SP3, 2008 R2 SP2 or later to a secondary on 2022, but not back.
    section: Migrate to SQL Server 2022
    words: can't receive changes from primary
    asked:
      - Log shipping from an older version to SQL Server 2022?
      - Can I log ship from SQL Server 2022 back to an earlier release?
      - We want to migrate from 2016 to 2022 by shipping transaction logs, can we fail back after cutover?
      - May the log shipping standby run SQL 2022 while the source is older?

  - id: sql-server-2022-upgrades.free-editions
    kind: statement
    says: Evaluation and Developer editions can be changed to Standard or Enterprise; on a failover cluster instance only Developer to Enterprise.
    section: SQL Server 2022 edition upgrade
    words: supported for stand-alone installations, but isn't supported for clustered installations
    asked:
      - Convert SQL Server Evaluation to Standard?
      - Can I change Developer edition to Standard on an FCI?
      - Our clustered SQL Server 2022 trial is expiring, can we just enter a product key?
      - Can a Dev or Eval install become a licensed Enterprise without reinstalling?
