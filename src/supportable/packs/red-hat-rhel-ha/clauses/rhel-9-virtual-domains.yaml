document: rhel-9-virtual-domains

applies: {all: [{cluster.service: pacemaker}, {some: {nodes: {nodes.os.release: {at_least: rhel-7}}}}]}

clauses:
  - id: rhel-9-virtual-domains.guests
    kind: statement
    says: libvirt (KVM) guests may be cluster resources (VirtualDomain); only the cluster should then start, stop and migrate them.
    section: Chapter 25
    words: You can configure a virtual domain
    asked:
      - KVM VM failover with Pacemaker on RHEL?
      - Can I use virsh start on a cluster-managed VM?
      - We want highly available virtual machines on two Red Hat hosts without RHV
      - Should libvirt autostart or virt-manager be used with ocf:heartbeat:VirtualDomain?
