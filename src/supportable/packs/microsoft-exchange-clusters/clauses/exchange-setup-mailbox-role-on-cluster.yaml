document: exchange-setup-mailbox-role-on-cluster

applies: {workload.product: exchange-server, workload.release: "2007", cluster.service: mscs}

clauses:
  - id: exchange-setup.only-mailbox-role
    kind: requirement
    says: Only the Mailbox role can be installed on a server with the Cluster service; Setup blocks the others.
    section: title
    words: does not support Exchange 2007 roles other than the Mailbox Server role
    requires: {every: {nodes: {nodes.only_mailbox_role: true}}}
    caps: not-supported
    failed: "A cluster node has Exchange roles other than Mailbox[: {nodes}]."
    fix: Move these roles to servers outside the cluster.
    why: The page is part of the Exchange 2013 documentation, but its text is about Exchange 2007 and was not updated.
    asked:
      - Hub Transport or CAS on a cluster node
      - Can I install Client Access on a clustered Exchange server?
      - Setup blocks the Hub role because the Cluster service is installed, why?
      - Which Exchange roles can be clustered, Edge and Unified Messaging too?
    examples:
      holds:
        - {workload: {product: exchange-server, release: "2007"}, cluster: {service: mscs}, nodes: [{only_mailbox_role: true}]}
      fails:
        - {workload: {product: exchange-server, release: "2007"}, cluster: {service: mscs}, nodes: [{only_mailbox_role: true}, {only_mailbox_role: false}]}
      unknown:
        - {workload: {product: exchange-server, release: "2007"}, cluster: {service: mscs}, nodes: [{only_mailbox_role: true}, {}]}
      not-applicable:
        - {workload: {product: other, release: "2007"}, cluster: {service: mscs}, nodes: [{only_mailbox_role: true}]}
        - {workload: {product: exchange-server, release: "2003"}, cluster: {service: mscs}, nodes: [{only_mailbox_role: true}]}
        - {workload: {product: exchange-server, release: "2007"}, cluster: {service: veritas-cluster-server}, nodes: [{only_mailbox_role: true}]}
