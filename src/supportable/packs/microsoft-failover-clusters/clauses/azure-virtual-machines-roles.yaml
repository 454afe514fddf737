document: azure-virtual-machines

# The lists of roles and features are for every virtual machine, in a cluster or not.
applies: {some: {nodes: {nodes.virtual: true, nodes.cloud: azure, nodes.os.release: {at_least: windows-server-2003}}}}

clauses:
  - id: azure-virtual-machines.no-dhcp-server
    kind: requirement
    says: The DHCP Server role is not supported on a network adapter that is connected to an Azure virtual network.
    section: Windows Server
    words: The following roles are not supported on Microsoft Azure Virtual Machines
    applies: {workload.product: dhcp-server}
    requires: never
    caps: not-supported
    why: The page makes an exception only for internal networks of nested virtual machines. Others quote a later Azure Virtual Network FAQ as allowing a server for on-premises clients behind a relay agent; that text was not found.
    failed: The DHCP Server role is not supported on an Azure virtual network.
    fix: Let the virtual network assign the addresses. Ask Microsoft before you serve on-premises clients from Azure through a relay agent.
    asked:
      - DHCP role on an Azure VM
      - Can my own DHCP server hand out leases inside an Azure VNet?
      - We want to move DHCP to Azure for on-premises clients with an IP helper, supported?
      - Why do VMs on my virtual network get no addresses from Windows DHCP?
    examples:
      fails:
        - {workload: {product: dhcp-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2022}, virtual: true, cloud: azure}, {virtual: true, cloud: none}]}
        - {workload: {product: dhcp-server}, cluster: {service: none}, nodes: [{os: {release: windows-server-2003}, virtual: true, cloud: azure}]}
      unknown:
        - {nodes: [{os: {release: windows-server-2022}, virtual: true, cloud: azure}]}
      not-applicable:
        - {workload: {product: file-server}, nodes: [{virtual: true, cloud: azure}]}
        - {workload: {product: dhcp-server}, nodes: [{virtual: true, cloud: aws}]}
        - {workload: {product: dhcp-server}, nodes: [{virtual: false, cloud: azure}]}
        - {workload: {product: dhcp-server}, nodes: [{os: {release: windows-2000}, virtual: true, cloud: azure}]}

  - id: azure-virtual-machines.no-multipath
    kind: requirement
    says: Azure virtual machines do not support Multipath I/O (MPIO).
    section: Windows Server features
    words: The following significant features are not supported
    why: The page dates from 2023 and does not mention Azure Elastic SAN, so clusters on it are excluded from this rule.
    requires: {every: {nodes: {any: [{nodes.cloud: {is_not: azure}}, {nodes.multipath_software: none}]}}}
    caps: not-supported
    failed: Multipath I/O is used in Azure virtual machines[ ({nodes})].
    fix: Remove Multipath I/O from the nodes.
    applies: {cluster.shared_storage: [none, azure-shared-disk, azure-premium-file-share, in-guest-iscsi, smb-share]}
    stance: not-allowed
    asked:
      - MPIO on Azure VMs
      - Is MPIO supported inside an Azure virtual machine?
      - Our Azure cluster reaches its iSCSI target by two paths, is that allowed?
      - Must I remove the DSM when I move cluster nodes to Azure?
    examples:
      holds:
        - {cluster: {shared_storage: none}, nodes: [{os: {release: windows-server-2022}, virtual: true, cloud: azure, multipath_software: none}, {cloud: none, multipath_software: MPIO}]}
        - {cluster: {shared_storage: azure-shared-disk}, nodes: [{os: {release: windows-server-2022}, virtual: true, cloud: azure, multipath_software: none}]}
        - {cluster: {shared_storage: azure-premium-file-share}, nodes: [{os: {release: windows-server-2022}, virtual: true, cloud: azure, multipath_software: none}]}
        - {cluster: {shared_storage: smb-share}, nodes: [{os: {release: windows-server-2022}, virtual: true, cloud: azure, multipath_software: none}]}
      fails:
        - {cluster: {service: mscs, shared_storage: in-guest-iscsi}, nodes: [{os: {release: windows-server-2022}, virtual: true, cloud: azure, multipath_software: MPIO}, {multipath_software: none}]}
        - {cluster: {service: none, shared_storage: none}, nodes: [{os: {release: windows-server-2003}, virtual: true, cloud: azure, multipath_software: MPIO}]}
      unknown:
        - {cluster: {shared_storage: none}, nodes: [{os: {release: windows-server-2022}, virtual: true, cloud: azure}]}
      not-applicable:
        - {cluster: {shared_storage: azure-elastic-san}, nodes: [{os: {release: windows-server-2022}, virtual: true, cloud: azure}]}
        - {cluster: {shared_storage: none}, nodes: [{virtual: true, cloud: aws}]}
        - {cluster: {shared_storage: none}, nodes: [{virtual: false, cloud: azure}]}
        - {cluster: {shared_storage: none}, nodes: [{os: {release: windows-2000}, virtual: true, cloud: azure}]}

  - id: azure-virtual-machines.features
    kind: statement
    says: Azure virtual machines support neither Network Load Balancing (NLB), Multipath I/O nor WINS.
    section: Windows Server features
    words: The following significant features are not supported
    stance: not-allowed
    evaluated_by: [azure-virtual-machines.no-multipath]
    asked:
      - Windows NLB on Azure VMs
      - Can I use Network Load Balancing inside an Azure virtual machine?
      - We are migrating a WINS server to Azure IaaS, will it be supported?
      - Which Windows Server features are unsupported in Azure guests?
