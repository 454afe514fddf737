values:
  nodes.cloud:
    - id: azure
      name: Azure
      full_name: Microsoft Azure
      aliases: [Azure VM, Azure Cloud, MS Azure, Azure IaaS, Microsoft Azure VM, Azure Virtual Machine, Windows Azure]
      implies: {nodes.virtual: true}
    - {id: azure-vmware-solution, name: Azure VMware Solution, aliases: [AVS], implies: {nodes.virtual: true}}

synonyms:
  Azure VMware Solution: [AVS]
  Azure NetApp Files: [ANF]
  Azure Site Recovery: [ASR]
