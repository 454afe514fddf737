# Features of the Database Engine.
context: {workload.product: sql-server}

topics:
  tde:
    name: transparent data encryption
    phrases: ["tde [(encrypted|encryption|protected|enabled)]", "transparent (data|database) encryption"]
    also: [at rest]
  filestream:
    name: FILESTREAM
    phrases: [file-stream, file-table]
  cdc:
    name: change data capture
    phrases: [cdc, change data capture]
  log-shipping:
    name: log shipping
    phrases: ["[transaction] (log-shipping|log-ship|logshipped)", "ship [transaction] logs"]
  database-mirroring:
    name: database mirroring
    phrases: ["[<database>] mirroring!", "mirror <database>"]
    unless: ["(fabric|disk|san|storage) mirroring", "(replace|from) [<database>] mirroring"]
    not: [SQL Server 2022 on a SAN with storage mirroring]
  sql-replication:
    name: SQL Server replication
    phrases: ["(transactional|snapshot) replication", "[replication] (publisher|publication)"]
  merge-replication:
    name: merge replication
    phrases: [merge replication]
  in-memory-oltp:
    name: In-Memory OLTP
    phrases: [in-memory oltp, "memory-optimized [table]", hekaton]
  query-store:
    name: Query Store
    phrases: [query store]
  distributed-transactions:
    name: distributed transactions
    phrases: ["[clustered] (msdtc|[ms] dtc)", xa transaction, "distributed transaction [coordinator]"]
  cross-database-transactions:
    name: cross-database transactions
    phrases: ["cross <database> transaction"]
  analysis-services:
    name: Analysis Services
    phrases: [ssas, analysis services]
  reporting-services:
    name: Reporting Services
    phrases: [ssrs, reporting services]
