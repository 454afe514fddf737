document: sql-server-service-accounts

applies: {all: [{workload.product: sql-server}, {some: {nodes: {nodes.os.release: {at_least: windows-server-2008}}}}]}

clauses:
  - id: sql-server-service-accounts.group-managed
    kind: statement
    says: Group-managed service accounts (gMSA) are supported starting with SQL Server 2014, in clusters and availability groups starting with 2016, with Windows Server 2012 R2 or later.
    section: Group-managed service accounts
    words: "[stand-alone instances from 2014 on, clusters from 2016 on]"
    stance: allowed
    asked:
      - gMSA for SQL Server supported?
      - Can an Always On AG or FCI run under a gMSA?
      - We want automatic password rotation for the service account of our SQL 2014 cluster, is that supported?
      - Which SQL and Windows versions work with managed service accounts?
