document: azure-shared-disks

applies: {all: [{cluster.service: mscs, cluster.shared_storage: azure-shared-disk}, {some: {nodes: {nodes.cloud: azure}}}]}

clauses:
  - id: azure-shared-disks.windows
    kind: statement
    says: "Failover clusters in Azure may use Azure shared disks: Ultra Disks, Premium SSD, Premium SSD v2 or Standard SSD."
    section: Sample Windows shared disk workloads; Limitations
    words: Azure shared disks are supported on Windows Server 2008 and newer
    stance: allowed
    asked:
      - Azure shared disk for WSFC
      - Can two Azure VMs attach the same managed disk for a failover cluster?
      - Lifting our SQL FCI to Azure IaaS, what replaces the SAN?
      - Which disk SKUs with maxShares work for Windows clustering?

  - id: azure-shared-disks.limitations
    kind: statement
    says: Azure shared disks cannot be Standard HDDs, and do not support host caching, write accelerator or Azure Disk Encryption; across availability zones they need zone-redundant storage (ZRS), which excludes Ultra Disks and Premium SSD v2.
    section: Limitations
    words: "[the lists of limitations]"
    asked:
      - Azure shared disk restrictions
      - Can a shared managed disk be attached to VMs in different availability zones?
      - ReadOnly caching is greyed out after I set maxShares, why?
      - Does ADE encryption or write accelerator work on Azure shared disks?
      - Can I share a Standard HDD, or an Ultra Disk across zones?
