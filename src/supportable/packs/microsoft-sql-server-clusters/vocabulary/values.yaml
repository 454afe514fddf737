values:
  workload.product:
    - id: sql-server
      name: SQL Server
      full_name: Microsoft SQL Server
      aliases: [SQL, MS SQL, MSSQL, MS SQL Server, Microsoft SQL, MSSQLServer, SQL Srv, SQL-Datenbank, SQL Server Database Engine]
  workload.release:
    - family: sql-server
      name: SQL Server {release}
      full_name: Microsoft SQL Server {release}
      releases:
        - {release: "2005", aliases: ["9.0"]}
        - {release: "2008", aliases: ["10.0"]}
        - {release: 2008-r2, aliases: ["10.50"]}
        - {release: "2012", aliases: ["11.0"]}
        - {release: "2014", aliases: ["12.0"]}
        - {release: "2016", aliases: ["13.0"]}
        - {release: "2017", aliases: ["14.0"]}
        - {release: "2019", aliases: ["15.0"]}
        - {release: "2022", aliases: ["16.0"]}
        - {release: "2025", aliases: ["17.0"]}
  workload.edition:
    - id: express
      name: Express
      full_name: Express Edition
      aliases: [Express with Advanced Services, Express Edition with Advanced Services]
    - {id: web, name: Web, full_name: Web Edition}
    - {id: developer, name: Developer, full_name: Developer Edition, aliases: [Dev, Dev Edition, Entwickleredition, Développeur]}
  workload.extended_support:
    - id: extended-security-updates
      name: Extended Security Updates
      full_name: Extended Security Updates (ESU)
      aliases: [ESU, ESUs, Erweiterte Sicherheitsupdates]
  workload.topology:
    - id: failover-cluster-instance
      name: failover cluster instance
      full_name: failover cluster instance (FCI)
      aliases: [FCI, SQL FCI, Always On FCI, AlwaysOn Failover Cluster Instance, Always On Failover Cluster Instance,
        SQL Server Failover Cluster Instance, SQL Failover Cluster, SQL Server Failover Cluster, Failoverclusterinstanz]
    - id: availability-group
      name: availability group
      full_name: Always On availability group
      aliases: [AG, AOAG, Always On, AlwaysOn, Always On AG, AlwaysOn AG, AlwaysOn Availability Group, Always On Availability Groups,
        Availability Groups, Verfügbarkeitsgruppe, SQL AG, SQL AlwaysOn, Basic Availability Group, Basic AG]

synonyms:
  failover cluster instance: [FCI, clustered instance, clustered SQL instance]
  availability group: [AG, AGs, AOAG, AAG, Always On group, AlwaysOn]
  basic availability group: [basic AG]
  distributed availability group: [distributed AG]
  clusterless: [cluster-less, read-scale, cluster type None]
  readable secondary: [read-enabled secondary, read replica, read-only replica]
  configuration-only replica: [config-only replica]
  SQL Server: [MSSQL, MS SQL, SQLServer, SQL Sever]
  Transact-SQL: [T-SQL, TSQL]
  Management Studio: [SSMS]
  Analysis Services: [SSAS]
  Reporting Services: [SSRS]
  SSIS: [Integration Services]
  transparent data encryption: [TDE]
  change data capture: [CDC]
  In-Memory OLTP: [Hekaton, memory-optimized tables]
  log shipping: [logshipping]
