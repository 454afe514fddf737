document: aws-sql-zones

applies: {all: [{workload.product: sql-server, cluster.service: mscs}, {some: {nodes: {nodes.cloud: aws}}}]}

clauses:
  - id: aws-sql-zones.zones
    kind: statement
    says: On EC2, SQL Server may replicate synchronously between availability zones, and asynchronously between regions.
    section: Introduction
    words: synchronous replication between Availability Zones and asynchronous replication between Regions
    stance: allowed
    asked:
      - SQL Server multi-AZ synchronous commit on AWS
      - Can Always On replicas on EC2 sit in different availability zones?
      - We plan a DR replica in a second AWS region, should it be sync or async?
      - Is a cross-region SQL AG possible on Amazon?

  - id: aws-sql-zones.datakeeper
    kind: statement
    says: With SIOS DataKeeper, a failover cluster instance may span AWS zones and regions; on FSx for Windows, it cannot span regions.
    section: Introduction
    words: it does not support adding cluster nodes in different Regions
    asked:
      - SANless SQL FCI across AWS regions
      - Can a SQL Server FCI with SIOS DataKeeper span availability zones?
      - Our cluster uses FSx for Windows, can we add a DR node in another region?
      - DataKeeper or Amazon FSx for a cross-region clustered SQL instance?
