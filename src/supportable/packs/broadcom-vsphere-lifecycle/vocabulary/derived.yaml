# Facts that are derived from other facts.

derived:
  - when: {nodes.hypervisor_host: true, nodes.hypervisor: vmware}
    then: {nodes.os.release: none}
    why: ESXi hosts have no other operating system
    formerly: hosts of ESXi have no other operating system
