document: sql-linux-features

# The page says that features are added over time, so earlier releases lack these, too.
applies: {all: [{workload.product: sql-server, workload.release: {at_most: sql-server-2022}}, {some: {nodes: {any: [{nodes.os.release: {at_least: rhel-7}}, {nodes.os.release: {at_least: sles-12}}, {nodes.os.release: {at_least: ubuntu-16.04}}]}}}]}

clauses:
  - id: sql-linux-features.missing
    kind: statement
    says: SQL Server on Linux does not support database mirroring, merge replication, FILESTREAM, FileTable, xp_cmdshell, Analysis Services (SSAS) or Reporting Services (SSRS).
    section: Unsupported features and services
    words: The following features and services aren't available
    stance: not-allowed
    asked:
      - Unsupported features of SQL Server on Linux?
      - Can I run SSRS or SSAS on Linux?
      - Our application needs FILESTREAM and xp_cmdshell, can we migrate it to Ubuntu?
      - Is database mirroring or merge replication available on Linux?
      - Do FileTables work with mssql on RHEL?

  - id: sql-linux-features.present
    kind: statement
    says: On Linux, SQL Server 2022 Standard and Enterprise support log shipping, backup compression and transparent data encryption (TDE).
    section: RDBMS high availability; RDBMS security
    words: "[Yes for Enterprise and Standard]"
    applies: {workload.release: sql-server-2022}
    stance: allowed
    asked:
      - TDE on SQL Server for Linux?
      - Does log shipping work on Linux with Standard edition?
      - We are moving SQL Server 2022 to RHEL, do we keep compressed backups?
      - Is encryption at rest included in Linux Standard?
