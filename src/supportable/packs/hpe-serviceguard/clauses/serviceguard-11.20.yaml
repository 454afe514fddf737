document: serviceguard-11.20

applies: {cluster.service: serviceguard, cluster.version: {at_least: "11.20.20", below: "12"}}

clauses:
  - id: serviceguard-11.20.guests
    kind: statement
    says: VMware guests and RHEL 6 KVM guests may be Serviceguard nodes, including alongside physical nodes.
    section: "4.2 Using Serviceguard with Virtual Machines"
    words: supports using VMWare and KVM guests as cluster nodes
    stance: allowed
    asked:
      - What are the Serviceguard supported hypervisors?
      - Can a Serviceguard cluster mix physical and virtual nodes?
      - We want a VM as standby for our bare-metal HPE cluster server, is that okay?
      - Does SGLX run in ESXi or Red Hat KVM virtual machines?
