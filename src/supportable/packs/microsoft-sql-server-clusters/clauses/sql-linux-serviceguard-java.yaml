document: sql-linux-serviceguard

applies: {workload.product: sql-server, cluster.service: serviceguard}

clauses:
  - id: sql-linux-serviceguard.java
    kind: statement
    says: Under Serviceguard, the nodes of an availability group use OpenJDK; IBM Java is not supported.
    section: Prerequisites
    words: The IBM Java SDK isn't supported
    stance: required
    asked:
      - Which Java for Serviceguard with SQL Server?
      - Is IBM Java supported on Serviceguard AG nodes?
      - Our SLES servers came with the IBM JDK, must we replace it for SGLX?
      - Do I need the OpenJDK runtime for Always On under HPE clustering?
