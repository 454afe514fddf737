document: sql-linux-subnets

applies: {workload.product: sql-server, cluster.service: pacemaker}

clauses:
  - id: sql-linux-subnets.several
    kind: statement
    says: Under Pacemaker, SQL Server may span subnets, using a VLAN or an IP address for each subnet in the CIB.
    section: Configuration with Pacemaker
    words: there's a way to achieve a proper multi-subnet natively with Pacemaker
    stance: allowed
    asked:
      - Multi-subnet AG on Linux supported?
      - Can SQL Server Pacemaker nodes be in different subnets?
      - Our Linux DR replica is on another network, how does the listener IP fail over?
      - Do I need a stretched VLAN for a cross-site mssql FCI?
