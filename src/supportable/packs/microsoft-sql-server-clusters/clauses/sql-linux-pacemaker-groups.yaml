document: sql-linux-pacemaker-groups

applies: {workload.product: sql-server, workload.topology: availability-group, cluster.service: pacemaker}

clauses:
  - id: sql-linux-pacemaker-groups.failover
    kind: statement
    says: Under Pacemaker, an availability group is failed over with pcs or crm, not with Transact-SQL.
    section: Add ordering constraint
    words: Don't initiate failover with T-SQL
    stance: required
    asked:
      - How to fail over an AG on Linux?
      - Can I use ALTER AVAILABILITY GROUP FAILOVER with Pacemaker?
      - SSMS refuses manual failover because the cluster type is EXTERNAL, what should I use?
      - Is pcs resource move or T-SQL the way to switch the SQL Server primary?
