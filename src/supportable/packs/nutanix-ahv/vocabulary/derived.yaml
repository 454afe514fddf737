# Facts that are derived from other facts.

derived:
  - when: {nodes.hypervisor_host: true, nodes.hypervisor: nutanix-ahv}
    then: {nodes.os.release: none}
    why: AHV hosts have no other operating system
    formerly: hosts of AHV have no other operating system
