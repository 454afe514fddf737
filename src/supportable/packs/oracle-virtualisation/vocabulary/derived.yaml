# Facts that are derived from other facts.

derived:
  - when: {nodes.hypervisor_host: true, nodes.hypervisor: oracle-vm-server}
    then: {nodes.os.release: none}
    why: Oracle VM Server hosts have no other operating system
    formerly: hosts of Oracle VM Server have no other operating system
