document: sql-server-side-by-side

applies: {all: [{workload.product: sql-server}, {some: {nodes: {nodes.os.release: {at_least: windows-server-2008}}}}]}

clauses:
  - id: sql-server-side-by-side.instances
    kind: statement
    says: "One server may run multiple instances side by side: named instances, instances of earlier releases (the table covers 2008 to 2022), and stand-alone alongside clustered instances."
    section: Use SQL Server side-by-side with previous versions of SQL Server
    words: You can install multiple instances
    stance: allowed
    asked:
      - Multiple SQL Server versions on one machine?
      - Can SQL Server 2016 and 2022 coexist on the same server?
      - We want a standalone instance on a node that already hosts an FCI, is that supported?
      - Is stacking several named instances on one Windows host allowed?
