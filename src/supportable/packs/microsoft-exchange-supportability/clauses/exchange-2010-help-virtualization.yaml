document: exchange-2010-help-virtualization

applies: {workload.product: exchange-server, workload.release: "2010"}

clauses:
  - id: exchange-2010-virtualization.not-in-azure
    kind: requirement
    says: Exchange 2010 is not used in production on Azure virtual machines.
    section: Requirements for Hardware Virtualization
    words: production Exchange servers on Windows Azure virtual machines is not supported
    applies: {some: {nodes: {nodes.virtual: true, nodes.cloud: azure}}}
    requires: never
    caps: not-supported
    why: The page says "not supported".
    failed: "Exchange 2010 runs in Azure[: {nodes}]."
    fix: Run it on your own Hyper-V hosts or validated hypervisor, or move to a later release.
    asked:
      - Exchange 2010 on Azure IaaS
      - Can I run production Exchange 2010 in an Azure VM?
      - We want to lift and shift our 2010 mailbox servers to Microsoft's cloud, is that supported?
      - May an Exchange 2010 DAG member be hosted in Azure?
    examples:
      fails:
        - {workload: {product: exchange-server, release: "2010"}, nodes: [{virtual: true, cloud: azure}, {virtual: true, cloud: none}]}
      unknown:
        - {workload: {product: exchange-server, release: "2010"}, nodes: [{virtual: true}]}
      not-applicable:
        - {workload: {product: exchange-server, release: "2010"}, nodes: [{virtual: false, cloud: azure}, {virtual: true, cloud: none}]}
        - {workload: {product: exchange-server, release: "2010"}, nodes: [{virtual: true, cloud: aws}]}
        - {workload: {product: exchange-server, release: "2010"}, nodes: [{virtual: false, cloud: azure}]}
        - {workload: {product: other, release: "2010"}, nodes: [{virtual: true, cloud: azure}]}
        - {workload: {product: exchange-server, release: "2013"}, nodes: [{virtual: true, cloud: azure}]}

  - id: exchange-2010-virtualization.hypervisor
    kind: requirement
    says: Exchange 2010 runs on Hyper-V, or on a hypervisor validated in the Server Virtualization Validation Program.
    section: Requirements for Hardware Virtualization
    words: only when all the following conditions are true
    level_words: Microsoft supports Exchange 2010 in production
    applies: {some: {nodes: {nodes.virtual: true}}}
    requires: {every: {nodes: {any: [{nodes.virtual: false}, {nodes.hypervisor: hyper-v}, {nodes.hypervisor_validated: true}]}}}
    caps: not-supported
    why: The page supports production only when all its conditions are true.
    failed: "Exchange 2010 runs on a hypervisor that Microsoft has not validated[: {nodes}]."
    fix: Move the virtual machines to Hyper-V or a validated hypervisor.
    asked:
      - Which hypervisors may host Exchange 2010?
      - Does Exchange 2010 need an SVVP-validated host?
    examples:
      holds:
        - {workload: {product: exchange-server, release: "2010"}, nodes: [{virtual: true, hypervisor: hyper-v, hypervisor_validated: false}, {virtual: true, hypervisor: vmware, hypervisor_validated: true}, {virtual: false, hypervisor: none, hypervisor_validated: false}]}
      fails:
        - {workload: {product: exchange-server, release: "2010"}, nodes: [{virtual: true, hypervisor: hyper-v}, {virtual: true, hypervisor: kvm, hypervisor_validated: false}]}
      unknown:
        - {workload: {product: exchange-server, release: "2010"}, nodes: [{virtual: true, hypervisor: kvm}]}
      not-applicable:
        - {workload: {product: exchange-server, release: "2010"}, nodes: [{virtual: false}]}
        - {workload: {product: exchange-server, release: "2013"}, nodes: [{virtual: true}]}
        - {workload: {product: other, release: "2010"}, nodes: [{virtual: true}]}
