document: validation-tests-of-2008

applies: {all: [{cluster.service: mscs}, {not: {workload.product: [exchange-server, sql-server]}}, {some: {nodes: {nodes.os.release: [windows-server-2008, windows-server-2008-r2]}}}]}

clauses:
  - id: validation-tests-of-2008.one-domain
    kind: requirement
    says: All nodes of a Windows Server 2008 or 2008 R2 cluster belong to one domain.
    section: Validate Active Directory Configuration
    words: validates that each tested server is in the same domain
    requires: {same: nodes.domain}
    caps: not-as-asked
    why: The page says what is tested, and not whether the test then fails or warns.
    failed: "The nodes belong to different domains[: {nodes.domain}]."
    fix: Join all nodes to one domain.
    asked:
      - 2008 R2 cluster across domains
      - Can Windows Server 2008 cluster nodes be in different domains?
      - Validate Active Directory Configuration fails because one 2008 R2 node is in a child domain, fixable?
      - Must W2K8 cluster members be joined to the same AD?
    examples:
      holds:
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008}, domain: a.example}, {os: {release: windows-server-2003}, domain: a.example}]}
      fails:
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008-r2}, domain: a.example}, {os: {release: windows-server-2008-r2}, domain: b.example}]}
      unknown:
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008}}, {}]}
      not-applicable:
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2012}}]}
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008}}]}
        - {workload: {product: sql-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008}}]}
        - {workload: {product: other}, cluster: {service: lifekeeper}, nodes: [{os: {release: windows-server-2008}}]}

  - id: validation-tests-of-2008.one-domain-role
    kind: requirement
    says: In a Windows Server 2008 or 2008 R2 cluster, either all nodes are domain controllers or none is.
    section: Validate Active Directory Configuration
    words: all tested servers are domain controllers or that all are member servers
    requires: {any: [{every: {nodes: {nodes.domain_role: domain-controller}}}, {every: {nodes: {nodes.domain_role: {is_not: domain-controller}}}}]}
    caps: not-as-asked
    why: The page says what is tested, and not whether the test then fails or warns.
    failed: Some nodes are domain controllers and others are not.
    fix: Make all nodes member servers.
    asked:
      - 2008 R2 cluster with one DC node
      - Can a 2008 cluster mix a domain controller and a member server?
      - Validation complains that our 2008 R2 nodes have different domain roles, why?
      - If I promote one W2K8 node to DC, must I promote the rest?
    examples:
      holds:
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008}, domain_role: domain-controller}, {os: {release: windows-server-2003}, domain_role: domain-controller}]}
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008-r2}, domain_role: member-server}, {os: {release: windows-server-2008-r2}, domain_role: member-server}]}
      fails:
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008}, domain_role: domain-controller}, {os: {release: windows-server-2008}, domain_role: member-server}]}
      unknown:
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008}, domain_role: domain-controller}, {}]}
      not-applicable:
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2012}}]}
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008}}]}
        - {workload: {product: sql-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008}}]}
        - {workload: {product: other}, cluster: {service: lifekeeper}, nodes: [{os: {release: windows-server-2008}}]}
