document: exchange-setup-domain-controller

# The system requirements of Subscription Edition (2025-10-09) point to this page, whose own words name 2016 and 2019.
# The page of the same title for Exchange 2013 has the same list.
applies: {workload.product: exchange-server, workload.release: ["2013", "2016", "2019", subscription-edition], cluster.service: {present: true}}

clauses:
  - id: exchange-setup.no-domain-controller-in-cluster
    kind: requirement
    says: Exchange is not supported on a cluster node that is a domain controller.
    section: list of issues
    words: clustered node that's also an Active Directory domain controller isn't supported
    requires: {every: {nodes: {nodes.domain_role: {none_of: [domain-controller, read-only-domain-controller]}}}}
    caps: not-supported
    failed: "Exchange runs on a cluster node that is a domain controller[: {nodes}]."
    fix: Move the mailboxes to a member server. The role of a server must not be changed while Exchange is installed.
    why: The document says "isn't supported" about this. Outside a cluster it only advises against a domain controller.
    stance: not-allowed
    asked:
      - Exchange on a clustered DC
      - Can an Exchange cluster node also run AD DS?
      - The Setup readiness check warns about a domain controller, can we still cluster this server?
      - Is it supported to promote a clustered mailbox server to DC?
    examples:
      holds:
        - {workload: {product: exchange-server, release: "2016"}, cluster: {service: expresscluster}, nodes: [{domain_role: member-server}]}
      fails:
        - {workload: {product: exchange-server, release: "2013"}, cluster: {service: expresscluster}, nodes: [{domain_role: domain-controller}]}
        - {workload: {product: exchange-server, release: "2016"}, cluster: {service: mscs}, nodes: [{domain_role: member-server}, {domain_role: domain-controller}]}
        - {workload: {product: exchange-server, release: "2019"}, cluster: {service: expresscluster}, nodes: [{domain_role: read-only-domain-controller}]}
        - {workload: {product: exchange-server, release: subscription-edition}, cluster: {service: mscs}, nodes: [{domain_role: domain-controller}]}
      unknown:
        - {workload: {product: exchange-server, release: "2016"}, cluster: {service: mscs}, nodes: [{domain_role: member-server}, {}]}
      not-applicable:
        - {workload: {product: exchange-server, release: "2016"}, cluster: none, nodes: [{domain_role: domain-controller}]}
        - {workload: {product: other, release: "2016"}, cluster: {service: expresscluster}, nodes: [{domain_role: member-server}]}
        - {workload: {product: exchange-server, release: "2010"}, cluster: {service: expresscluster}, nodes: [{domain_role: member-server}]}
