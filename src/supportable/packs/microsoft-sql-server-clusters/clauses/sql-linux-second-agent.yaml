document: sql-linux-second-agent

applies: {workload.product: sql-server, cluster.service: pacemaker}

clauses:
  - id: sql-linux-second-agent.preview
    kind: statement
    says: The second HA agent for Pacemaker (agv2), starting with SQL Server 2025 CU3, is a preview; the first is supported for production.
    section: whole
    words: Pacemaker HA agent v2 is currently in preview
    stance: limited
    asked:
      - Is the Pacemaker HA agent v2 production ready?
      - Is agv2 supported for SQL Server 2025?
      - We want to switch our Linux AG to the new resource agent, is it GA?
      - Which mssql-server-ha agent version should production use?
