document: sql-server-2016-upgrades

applies: {all: [{workload.product: sql-server, workload.release: sql-server-2016}, {some: {nodes: {nodes.os.release: {at_least: windows-server-2008}}}}]}

clauses:
  - id: sql-server-2016-upgrades.in-place
    kind: statement
    says: SQL Server 2016 supports in-place upgrades from 2008 SP4, 2008 R2 SP3, 2012 SP2 and 2014; databases of older releases are migrated.
    section: Upgrades from earlier versions
    words: supports upgrade from the following versions
    asked:
      - Upgrade paths to SQL Server 2016?
      - Can I upgrade SQL Server 2005 directly to 2016 in place?
      - Setup blocks our in-place upgrade from 2008 R2 to 2016, are we on a valid source build?
      - From which versions and service packs can I jump to SQL 2016 without a side-by-side migration?

  - id: sql-server-2016-upgrades.editions
    kind: statement
    says: Setup keeps or upgrades the edition, from Express or Web to Standard to Enterprise; it cannot downgrade from Enterprise or Standard.
    section: Upgrades from earlier versions
    words: "[table of the supported upgrade paths]"
    asked:
      - Downgrade SQL Server 2016 Enterprise to Standard?
      - Can I upgrade Express to Standard with SQL Server 2016 setup?
      - We want cheaper licences when moving to 2016, can we lower the edition without reinstalling?
      - Which SKU changes does the SQL 2016 Edition Upgrade wizard permit?
