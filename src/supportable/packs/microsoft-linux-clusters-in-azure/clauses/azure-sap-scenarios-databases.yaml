document: azure-sap-scenarios

applies: {all: [{workload.product: [sap-hana, sap-s4hana, sap-netweaver]}, {some: {nodes: {nodes.cloud: azure}}}]}

clauses:
  - id: azure-sap-scenarios.one-instance-of-any-database
    kind: statement
    says: In Azure, a Windows or Pacemaker cluster protects one SAP database instance, not several.
    section: High Availability protection for the SAP DBMS layer
    words: Protecting multiple DBMS instances under the same Windows or Pacemaker failover cluster
    stance: required
    asked:
      - Multiple SAP databases in one Azure cluster?
      - Can one WSFC in Azure host the SQL Server instances of several SAP systems?
      - We want to consolidate two Db2 or ASE instances on one Pacemaker pair in Azure, is it supported?
      - Is multi-SID clustering possible for the SAP DBMS layer?
