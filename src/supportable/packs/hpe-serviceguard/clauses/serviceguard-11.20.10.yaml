document: serviceguard-11.20.10

applies: {cluster.service: serviceguard, cluster.version: {at_least: "11.20.10", below: "11.20.20"}}

clauses:
  - id: serviceguard-11.20.10.guests-not-hosts
    kind: statement
    says: Serviceguard A.11.20.10 is certified in VMware guests, not on the ESX hosts.
    section: "4.2 Using Serviceguard with VMware Virtual Machines"
    words: certified on VMware ESX guests, not on ESX hosts
    applies: {some: {nodes: {nodes.hypervisor: vmware}}}
    asked:
      - Serviceguard on ESX host
      - Can I install HP Serviceguard on the VMware hypervisor itself?
      - We want to protect vSphere workloads with SGLX, does it go inside the VM or on the host?
      - Is HPE Serviceguard for Linux qualified in VMware virtual machines?
