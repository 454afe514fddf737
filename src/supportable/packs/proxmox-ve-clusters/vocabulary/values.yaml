issuer: {name: Proxmox, aliases: [Proxmox Server Solutions]}

values:
  nodes.hypervisor:
    - id: proxmox-ve
      name: Proxmox VE
      full_name: Proxmox Virtual Environment
      aliases: [Proxmox, PVE, Proxmox VE Cluster]
      implies: {nodes.virtual: true}
      built_on: kvm

synonyms:
  Proxmox VE: [PVE, Proxmox, Promox, Proxmoxx]
