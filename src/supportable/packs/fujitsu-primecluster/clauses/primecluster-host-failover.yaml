document: primecluster-host-failover

applies: {all: [{cluster.service: primecluster, cluster.version: "4.4"}, {some: {nodes: {nodes.hypervisor: kvm}}}]}

clauses:
  - id: primecluster-host-failover.shutdown-facility
    kind: statement
    says: On PRIMEQUEST with KVM, Host OS failover in PRIMECLUSTER 4.4 needs the shutdown facility on the host as well as in the guest.
    section: M.9.9
    words: required not only on the guest OS (node) but also on
    stance: required
    asked:
      - PRIMECLUSTER Host OS failover prerequisites
      - Do I need the shutdown facility on the KVM host too?
      - Guests do not switch over when the PRIMEQUEST hypervisor crashes, what fencing is missing?
      - Where must Fujitsu's SF shutdown agents be configured for host failure?
