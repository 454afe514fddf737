document: azure-virtual-machines

applies: {all: [{cluster.service: mscs}, {some: {nodes: {nodes.virtual: true, nodes.cloud: azure}}}]}

clauses:
  - id: azure-virtual-machines.failover-clusters
    kind: requirement
    says: Failover clusters in Azure virtual machines run Windows Server 2008 R2 or later.
    section: Requirements for Windows Server Failover Cluster
    words: Must Run Windows Server 2008 R2 or later version
    level_words: Windows Server 2008 R2 and later versions are supported
    requires: {every: {nodes: {any: [{nodes.cloud: {is_not: azure}}, {nodes.os.release: {at_least: windows-server-2008-r2}}]}}}
    caps: not-supported
    why: The page lists Failover Clustering among the supported roles under this condition.
    failed: "{nodes.os.release} is not supported in clusters in Azure[ ({nodes})]."
    fix: Rebuild the cluster on a supported release of Windows Server.
    asked:
      - minimum Windows version for WSFC in Azure
      - Is failover clustering supported on Azure IaaS VMs?
      - We want to lift a Windows 2003 or 2008 cluster into Azure, can we?
      - Which guest operating systems may be clustered in Microsoft's cloud?
    examples:
      holds:
        - {cluster: {service: mscs}, nodes: [{virtual: true, cloud: azure, os: {release: windows-server-2008-r2}}, {virtual: true, cloud: none, os: {release: windows-server-2008}}]}
        - {cluster: {service: mscs}, nodes: [{virtual: true, cloud: azure, os: {release: windows-server-2022}}]}
      fails:
        - {cluster: {service: mscs}, nodes: [{virtual: true, cloud: azure, os: {release: windows-server-2022}}, {virtual: true, cloud: azure, os: {release: windows-server-2008}}]}
        - {cluster: {service: mscs}, nodes: [{virtual: true, cloud: azure, os: {release: windows-server-2008}}]}
      unknown:
        - {cluster: {service: mscs}, nodes: [{virtual: true, cloud: azure}]}
      not-applicable:
        - {cluster: {service: mscs}, nodes: [{virtual: true, cloud: aws, os: {release: windows-server-2008}}]}
        - {cluster: {service: mscs}, nodes: [{virtual: false, cloud: azure, os: {release: windows-server-2008}}]}
        - {cluster: {service: lifekeeper}, nodes: [{virtual: true, cloud: azure, os: {release: windows-server-2008}}]}

  - id: azure-virtual-machines.storage
    kind: statement
    says: Failover clusters in Azure store their data in Azure-hosted storage with application-level or volume-level replication, in Azure Files, or on iSCSI over ExpressRoute. Third-party roles are supported by their vendors.
    section: Requirements for Windows Server Failover Cluster
    words: Must use Azure-hosted storage by using one of the following options
    asked:
      - storage options for WSFC on Azure VMs
      - Can an Azure failover cluster use iSCSI over ExpressRoute or Azure Files?
      - We replicate volumes with SIOS DataKeeper in Azure, who supports that role?
      - May cluster nodes in Azure reach an on-premises iSCSI target over a VPN?
