document: exchange-2010-unified-messaging-2011

applies: {all: [{workload.product: exchange-server, workload.release: "2010"}, {some: {nodes: {nodes.virtual: true, nodes.unified_messaging: true}}}]}

clauses:
  - id: exchange-2010-unified-messaging.sp1-in-virtual-machines
    kind: requirement
    says: The Unified Messaging role may run in virtual machines starting with Exchange 2010 SP1.
    section: announcement
    words: Unified Messaging server role is supported in a virtualized environment
    requires: {workload.service_pack: {at_least: 1}}
    caps: not-supported
    failed: Unified Messaging runs in a virtual machine, and Exchange 2010 does not have Service Pack 1.
    fix: Install Service Pack 1 or later, or move the role to a physical server.
    why: The announcement lifts a rule that called this not supported, for SP1 and later.
    stance: allowed
    asked:
      - virtualize Exchange 2010 SP1 UM
      - Can the Exchange 2010 Unified Messaging server be a VM?
      - We want to P2V our voicemail server still on 2010 RTM, is a service pack needed first?
      - Since which update is UM supported on Hyper-V or VMware?
    examples:
      holds:
        - {workload: {product: exchange-server, release: "2010", service_pack: 1}, nodes: [{virtual: true, unified_messaging: true}]}
        - {workload: {product: exchange-server, release: "2010", service_pack: 2}, nodes: [{virtual: true, unified_messaging: true}]}
        - {workload: {product: exchange-server, release: "2010", service_pack: 1}, nodes: [{virtual: true, unified_messaging: true}, {virtual: false, unified_messaging: false}]}
      fails:
        - {workload: {product: exchange-server, release: "2010", service_pack: 0}, nodes: [{virtual: true, unified_messaging: true}]}
      unknown:
        - {workload: {release: "2010", service_pack: 1}, nodes: [{virtual: true, unified_messaging: true}]}
      not-applicable:
        - {workload: {product: exchange-server, release: "2013", service_pack: 1}, nodes: [{virtual: true, unified_messaging: true}]}
        - {workload: {product: sql-server, release: "2010", service_pack: 1}, nodes: [{virtual: true, unified_messaging: true}]}
        - {workload: {product: exchange-server, release: "2010", service_pack: 1}, nodes: [{virtual: false, unified_messaging: true}]}
        - {workload: {product: exchange-server, release: "2010", service_pack: 1}, nodes: [{virtual: true, unified_messaging: false}]}
        - {workload: {product: exchange-server, release: "2010", service_pack: 1}, nodes: [{virtual: true, unified_messaging: false}, {virtual: false, unified_messaging: true}]}
