document: oracle-seha

applies: {workload.product: oracle-database, workload.release: {at_least: oracle-database-19c}}

clauses:
  - id: oracle-seha.available
    kind: statement
    says: Standard Edition High Availability (SEHA) fails over a single instance with Oracle Clusterware, starting with Release Update 19.7.
    section: What's New
    words: provides cluster-based failover for single-instance Standard Edition Oracle Databases
    stance: allowed
    asked:
      - Oracle SE2 failover cluster
      - Is there high availability for Oracle Standard Edition 19c?
      - We lose SE RAC with the upgrade, what active-passive replacement exists?
      - Which RU is the minimum for SEHA cold failover on Grid Infrastructure?
