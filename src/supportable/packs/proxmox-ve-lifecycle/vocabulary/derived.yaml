# Facts that are derived from other facts.

derived:
  - when: {nodes.hypervisor_host: true, nodes.hypervisor: proxmox-ve}
    then: {nodes.os.release: none}
    why: Proxmox VE hosts have no other operating system
    formerly: hosts of Proxmox VE have no other operating system
