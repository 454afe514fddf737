# What the answer and the tools need to know of single products.

candidates:
  - field: nodes.os.release
    when: {cluster.service: mscs}
    families: [windows]
    rank: 50

cluster_services:
  - id: mscs
    built_in: true
    kept_by_plans: true

impossible:
  - when: {workload.product: hyper-v, nodes.os.release: {family: [rhel, sles, ubuntu, oracle-linux]}}
  - when: {workload.product: hyper-v, cluster.service: [pacemaker, red-hat-cluster-suite, serviceguard, patroni]}

numbered_releases:
  - field: nodes.hypervisor_version
    when: {nodes.hypervisor: hyper-v}
    name: Windows Server {release} Hyper-V
    hosts: true
    source: endoflife.date, products/windows-server, `releaseDate`, commit a70eca337600; a secondary source; 2008 and 2008 R2 from Microsoft's life-cycle data
    releases:
      - {release: "2008", out: "2008-05-06", ships_with: windows-server-2008}
      - {release: "2008 R2", out: "2009-10-22", ships_with: windows-server-2008-r2}
      - {release: "2012", out: "2012-10-30", ships_with: windows-server-2012}
      - {release: "2012 R2", out: "2013-11-25", ships_with: windows-server-2012-r2}
      - {release: "2016", out: "2016-10-15", ships_with: windows-server-2016}
      - {release: "2019", out: "2018-11-13", ships_with: windows-server-2019}
      - {release: "2022", out: "2021-08-18", ships_with: windows-server-2022}
      - {release: "2025", out: "2024-11-01", ships_with: windows-server-2025}

system_roles:
  - {name: Internet Information Services, aliases: [IIS, Microsoft IIS, MS IIS, Microsoft Internet Information Services],
     families: [windows, azure-local]}
  - {name: Remote Desktop Services, aliases: [Microsoft RDS, Remote Desktop Session Host, Terminal Services, Terminal Server],
     families: [windows, azure-local]}
  # Microsoft's "PowerShell Support Lifecycle" (MicrosoftDocs/PowerShell-Docs, 2024-05-09): Windows PowerShell is a component of Windows.
  - {name: Windows PowerShell, aliases: [PowerShell 5.1], versions: ["5.1"], families: [windows]}
  # With another number, as in `RDS 5.7`, people mean Amazon's database service.
  - {name: RDS, versions: ["2008", "2012", "2016", "2019", "2022", "2025"], families: [windows, azure-local]}
  # The roles and role services of Microsoft's "Roles, Role Services, and Features included in Windows Server - Server Core", and of
  # its twin "... not in Windows Server - Server Core" (WindowsServerDocs/administration/server-core/ in MicrosoftDocs/windowsserverdocs),
  # with their usual short forms. Names that also mean other things, such as `Remote Access`, `Fax` and `WAP`, are left out.
  - name: Active Directory Certificate Services
    aliases: [AD CS, ADCS, AD Certificate Services, Certificate Services, AD-Certificate]
    families: [windows]
  - name: Active Directory Domain Services
    aliases: [AD DS, ADDS, AD-Domain-Services]
    families: [windows]
  - name: Active Directory Federation Services
    aliases: [AD FS, ADFS, AD Federation Services, ADFS-Federation]
    families: [windows]
  - name: Active Directory Lightweight Directory Services
    aliases: [AD LDS, ADLDS]
    families: [windows]
  - name: Active Directory Rights Management Services
    aliases: [AD RMS, ADRMS]
    families: [windows]
  - name: Network Device Enrollment Service
    aliases: [NDES]
    families: [windows]
  - name: DFS
    aliases: [Distributed File System, DFS Namespaces, DFS Namespace, DFS-N, DFSN, DFS Replication, DFS-R, DFSR]
    families: [windows]
  - name: File Server Resource Manager
    aliases: [FSRM]
    families: [windows]
  - name: Network Policy and Access Services
    aliases: [NPAS, Network Policy Server, NPS]
    families: [windows]
  - name: DirectAccess
    aliases: [Routing and Remote Access, RRAS]
    families: [windows]
  - name: Remote Desktop Gateway
    aliases: [RD Gateway, RDS Gateway, Remote Desktop Web Access, RD Web Access, RD Session Host]
    families: [windows]
  - name: Remote Desktop Connection Broker
    aliases: [RD Connection Broker, Remote Desktop Licensing, RD Licensing, RDS Licensing]
    families: [windows]
  - name: Windows Deployment Services
    aliases: [WDS]
    families: [windows]
  - name: Windows Server Update Services
    aliases: [WSUS]
    families: [windows]
  - {name: Host Guardian Service, families: [windows]}
  - {name: Volume Activation Services, families: [windows]}
  - {name: Web Application Proxy, families: [windows]}
  - {name: Work Folders, families: [windows]}

makers:
  - field: workload.product
    when: {workload.product: [file-server, print-server, dhcp-server], nodes.os.release: {family: windows}}
    with_system: true
  - field: nodes.os.release
    when: {nodes.os.release: {family: [windows, azure-local]}}
    issuer: microsoft
  - field: nodes.cloud
    when: {nodes.cloud: [azure, azure-vmware-solution]}
    issuer: microsoft
  - field: cluster.service
    when: {cluster.service: mscs, nodes.os.release: {family: [windows, azure-local]}}
    with_system: true
    name: Failover Clustering
  - field: workload.product
    when: {workload.product: hyper-v, nodes.os.release: {family: [windows, azure-local]}}
    with_system: true
    name: Hyper-V
  - field: workload.product
    when: {workload.product: hyper-v}
    issuer: microsoft
    name: Hyper-V
