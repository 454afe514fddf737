document: bitlocker-in-clusters

applies: {all: [{cluster.service: mscs}, {not: {workload.product: exchange-server}}, {some: {nodes: {nodes.os.release: {at_least: windows-server-2016}}}}]}

clauses:
  - id: bitlocker-in-clusters.volumes
    kind: statement
    says: Cluster disks and Cluster Shared Volumes may be encrypted with BitLocker, which is installed on all nodes.
    section: Use BitLocker with Cluster Shared Volumes
    words: the volume can be enabled with BitLocker before its addition
    stance: allowed
    asked:
      - BitLocker on CSV
      - Can I encrypt failover cluster shared disks?
      - Auditors demand encryption at rest for our Hyper-V cluster storage, what is supported?
      - Does every node need the BitLocker feature before I run manage-bde on a clustered volume?
