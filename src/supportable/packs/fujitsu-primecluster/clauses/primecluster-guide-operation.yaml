document: primecluster-guide

applies: {cluster.service: primecluster}

clauses:
  - id: primecluster-guide.not-suspended
    kind: statement
    says: A guest with PRIMECLUSTER is not suspended or resumed, and its host is not stopped while the guest is running.
    section: "2.2.1 Virtual Machine Function"
    words: Temporary stopping the Guest OS
    stance: required
    asked:
      - PRIMECLUSTER VM suspend and resume
      - Can I pause a Fujitsu cluster node with virsh suspend?
      - We need to reboot the KVM host, may the PRIMECLUSTER guests stay up?
      - Must I shut down clustered guests before powering off the hypervisor?

  - id: primecluster-guide.one-host
    kind: statement
    says: PRIMECLUSTER guests that all run on one host stop when that host stops, and are not suitable for production.
    section: "2.2.1 Virtual Machine Function"
    words: this is not suitable to operate services
    applies: {cluster.version: ["4.4", "4.5"]}
    asked:
      - PRIMECLUSTER cluster in a box
      - Is a Fujitsu cluster on a single hypervisor fit for production?
      - What happens to PRIMECLUSTER when the one physical server holding both VMs dies?
      - Is the host a single point of failure if all cluster guests share it?
