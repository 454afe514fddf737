document: reporting-services-availability

applies: {workload.product: sql-server, cluster.service: mscs}

clauses:
  - id: reporting-services-availability.databases-alone
    kind: statement
    says: Reporting Services (SSRS) cannot be clustered; its databases may be in a failover cluster instance or an availability group.
    section: whole page
    words: is not cluster-aware
    asked:
      - Can SSRS be clustered for HA?
      - Can the ReportServer database be in an Always On AG?
      - We need high availability for Reporting Services, can it be installed as part of the FCI?
      - Is the SQL report server service cluster-aware?
