document: nutanix-volumes

applies: {some: {nodes: {nodes.hypervisor: nutanix-ahv}}}

clauses:
  - id: nutanix-volumes.shared-disks
    kind: statement
    says: Nutanix volume groups provide shared disks over iSCSI for Windows failover clusters and Oracle RAC.
    section: Core use-cases for Volumes
    words: Oracle RAC, Microsoft Failover Clustering
    applies: {cluster.service: [mscs, oracle-clusterware]}
    stance: allowed
    asked:
      - Nutanix Volumes for WSFC
      - Can I run a SQL Server FCI or Oracle RAC on Nutanix?
      - Moving a guest cluster with RDMs to AHV, how do we present shared LUNs?
      - Do Acropolis Block Services VGs work as MSCS cluster storage?
