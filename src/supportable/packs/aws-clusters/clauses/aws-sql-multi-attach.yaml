document: aws-sql-multi-attach

applies: {all: [{cluster.service: mscs}, {some: {nodes: {nodes.cloud: aws}}}]}

clauses:
  - id: aws-sql-multi-attach.io2
    kind: statement
    says: >-
      Windows failover clusters may share EBS Multi-Attach io2 volumes with NVMe reservations, provided that the latest drivers are
      installed.
    section: Introduction
    words: implement shared storage to support Windows Server failover clusters
    stance: allowed
    asked:
      - WSFC on EBS io2 Multi-Attach
      - Can a SQL Server FCI on EC2 use EBS as its shared disk?
      - Cluster validation fails on persistent reservations with an Amazon EBS volume, do I need newer NVMe drivers?
      - Which AWS block volume type works as clustered storage for Windows?

  - id: aws-sql-multi-attach.ontap
    kind: statement
    says: A failover cluster instance may have its shared storage on FSx for NetApp ONTAP.
    section: Introduction
    words: "[FSx for NetApp ONTAP is among the earlier choices]"
    applies: {workload.product: sql-server}
    stance: allowed
    asked:
      - SQL FCI on FSxN
      - Can I use Amazon FSx for NetApp ONTAP for a SQL Server failover cluster?
      - Moving our clustered SQL instance to AWS, what managed storage replaces the NetApp SAN?
      - Are FSx ONTAP LUNs okay as WSFC shared disks on EC2?
