document: exchange-2010-unified-messaging-before-2011

applies: {all: [{workload.product: exchange-server, workload.release: "2010"}, {some: {nodes: {nodes.virtual: true, nodes.unified_messaging: true}}}]}

clauses:
  - id: exchange-2010-unified-messaging.not-in-virtual-machines
    kind: requirement
    says: The Unified Messaging role must not run in virtual machines.
    section: as reports on the announcement tell it
    words: "[paraphrase: virtual servers with the role are supported now]"
    requires: never
    caps: not-supported
    failed: "Unified Messaging runs in a virtual machine[: {nodes}]."
    fix: Move the role to a physical server.
    why: The report says that it was not supported until then, and does not quote the rule.
    yields_to:
      - clause: exchange-2010-unified-messaging.sp1-in-virtual-machines
        rule: later-document
        why: The announcement of 16 May 2011 supports it starting with SP1.
    stance: not-allowed
    asked:
      - Exchange 2010 UM physical only
      - Was virtualizing Unified Messaging unsupported before May 2011?
      - Under the original Exchange 2010 policy, did the voicemail server need bare metal?
      - Which Exchange role was excluded from running on a hypervisor?
    examples:
      fails:
        - {workload: {product: exchange-server, release: "2010"}, nodes: [{virtual: true, unified_messaging: true}]}
        - {workload: {product: exchange-server, release: "2010"}, nodes: [{virtual: true, unified_messaging: true}, {virtual: false, unified_messaging: false}]}
      unknown:
        - {workload: {release: "2010", service_pack: 1}, nodes: [{virtual: true, unified_messaging: true}]}
      not-applicable:
        - {workload: {product: exchange-server, release: "2013", service_pack: 1}, nodes: [{virtual: true, unified_messaging: true}]}
        - {workload: {product: sql-server, release: "2010", service_pack: 1}, nodes: [{virtual: true, unified_messaging: true}]}
        - {workload: {product: exchange-server, release: "2010", service_pack: 1}, nodes: [{virtual: false, unified_messaging: true}]}
        - {workload: {product: exchange-server, release: "2010", service_pack: 1}, nodes: [{virtual: true, unified_messaging: false}]}
        - {workload: {product: exchange-server, release: "2010", service_pack: 1}, nodes: [{virtual: true, unified_messaging: false}, {virtual: false, unified_messaging: true}]}
