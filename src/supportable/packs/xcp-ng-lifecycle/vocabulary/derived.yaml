# Facts that are derived from other facts.

derived:
  - when: {nodes.hypervisor_host: true, nodes.hypervisor: xcp-ng}
    then: {nodes.os.release: none}
    why: XCP-ng hosts have no other operating system
    formerly: hosts of XCP-ng have no other operating system

  - when: {nodes.hypervisor_host: true, nodes.hypervisor: xenserver}
    then: {nodes.os.release: none}
    why: XenServer hosts have no other operating system
    formerly: hosts of XenServer have no other operating system
