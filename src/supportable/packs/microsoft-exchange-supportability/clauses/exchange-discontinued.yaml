document: exchange-discontinued

applies: {workload.product: exchange-server, workload.release: {at_least: "2019"}}

clauses:
  - id: exchange-discontinued.unified-messaging
    kind: requirement
    says: There is no Unified Messaging starting with Exchange 2019.
    section: Architecture
    words: Unified Messaging has been removed from Exchange 2019
    stance: not-allowed
    requires: {every: {nodes: {nodes.unified_messaging: false}}}
    caps: not-supported
    failed: Unified Messaging was removed with Exchange 2019.
    fix: Use Cloud Voicemail.
    why: The role is not available.
    asked:
      - Exchange 2019 UM removed
      - Does Exchange 2019 or SE still have voicemail?
      - We use auto attendants on 2016, will they survive the upgrade to 2019?
      - Where did the UM role go in newer Exchange versions?
    examples:
      holds:
        - {workload: {product: exchange-server, release: "2019"}, nodes: [{unified_messaging: false}]}
        - {workload: {product: exchange-server, release: subscription-edition}, nodes: [{unified_messaging: false}]}
      fails:
        - {workload: {product: exchange-server, release: "2019"}, nodes: [{unified_messaging: false}, {unified_messaging: true}]}
      unknown:
        - {workload: {product: exchange-server}, nodes: [{}]}
      not-applicable:
        - {workload: {product: exchange-server, release: "2016"}, nodes: [{unified_messaging: true}]}
        - {workload: {product: other, release: "2019"}, nodes: [{unified_messaging: true}]}
