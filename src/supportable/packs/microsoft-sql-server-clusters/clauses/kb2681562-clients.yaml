document: KB2681562

applies: {workload.product: sql-server}

clauses:
  - id: kb2681562.client-windows
    kind: statement
    says: Windows 11 supports SQL Server 2017 and later, Windows 10 supports 2012 and later, and Windows 8 and 8.1 support 2008 to 2017; releases before 2017 need their last service pack.
    section: SQL Server and Windows compatibility matrix
    words: "[rows Windows 8 to Windows 11]"
    asked:
      - SQL Server on Windows 11?
      - Can I install SQL Server 2014 or 2016 on Windows 11?
      - My developer laptop runs Windows 10, which SQL Server versions will work?
      - Which SQL releases and service packs are compatible with a desktop OS like Windows 8.1?
