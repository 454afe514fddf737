document: exchange-2010-add-dag-server

applies: {workload.product: exchange-server, workload.release: "2010", workload.topology: database-availability-group, cluster.service: mscs}

clauses:
  - id: exchange-2010-dag.same-domain
    kind: requirement
    says: All members of an Exchange 2010 database availability group belong to the same domain.
    section: Synopsis
    words: in the same Active Directory domain as all other Mailbox servers
    requires: {same: nodes.domain}
    caps: requirement-not-met
    failed: The DAG members belong to different domains.
    fix: Build the DAG from servers of one domain.
    why: The page says "must", and gives no support level.
    asked:
      - Exchange 2010 DAG across domains
      - Can Exchange 2010 DAG members be in parent and child domains?
      - Add-DatabaseAvailabilityGroupServer fails for a 2010 server from another domain, why?
      - Must all 2010 mailbox nodes share one AD domain?
    examples:
      holds:
        - {workload: {product: exchange-server, release: "2010", topology: database-availability-group}, cluster: {service: mscs}, nodes: [{domain: a.example}, {domain: a.example}]}
      fails:
        - {workload: {product: exchange-server, release: "2010", topology: database-availability-group}, cluster: {service: mscs}, nodes: [{domain: a.example}, {domain: b.example}]}
      unknown:
        - {workload: {product: exchange-server, release: "2010", topology: database-availability-group}, cluster: {service: mscs}}
      not-applicable:
        - {workload: {product: other, release: "2010", topology: database-availability-group}, cluster: {service: mscs}}
        - {workload: {product: exchange-server, release: "2013", topology: database-availability-group}, cluster: {service: mscs}}
        - {workload: {product: exchange-server, release: "2010", topology: single-copy-cluster}, cluster: {service: mscs}}
        - {workload: {product: exchange-server, release: "2010", topology: database-availability-group}, cluster: {service: veritas-cluster-server}}

  - id: exchange-2010-dag.in-a-domain
    kind: requirement
    says: No member of an Exchange 2010 database availability group is in a workgroup.
    section: Synopsis
    words: in the same Active Directory domain as all other Mailbox servers
    requires: {every: {nodes: {nodes.domain_role: {is_not: stand-alone-server}}}}
    caps: requirement-not-met
    failed: A DAG member is not in a domain.
    fix: Build the DAG from servers of one domain.
    why: The page says "must", and gives no support level.
    asked:
      - Exchange 2010 DAG in a workgroup
      - Can a non-domain-joined server be in a 2010 DAG?
      - Our DR box is standalone outside Active Directory, can it hold Exchange 2010 copies?
      - Do 2010 DAG nodes have to be joined to AD?
    examples:
      holds:
        - {workload: {product: exchange-server, release: "2010", topology: database-availability-group}, cluster: {service: mscs}, nodes: [{domain_role: member-server}]}
      fails:
        - {workload: {product: exchange-server, release: "2010", topology: database-availability-group}, cluster: {service: mscs}, nodes: [{domain_role: member-server}, {domain_role: stand-alone-server}]}
      unknown:
        - {workload: {product: exchange-server, release: "2010", topology: database-availability-group}, cluster: {service: mscs}, nodes: [{}]}
      not-applicable:
        - {workload: {product: exchange-server, release: "2013", topology: database-availability-group}, cluster: {service: mscs}, nodes: [{domain_role: stand-alone-server}]}
        - {workload: {product: other, release: "2010", topology: database-availability-group}, cluster: {service: mscs}, nodes: [{domain_role: stand-alone-server}]}
        - {workload: {product: exchange-server, release: "2010", topology: single-copy-cluster}, cluster: {service: mscs}, nodes: [{domain_role: stand-alone-server}]}
        - {workload: {product: exchange-server, release: "2010", topology: database-availability-group}, cluster: {service: none}, nodes: [{domain_role: stand-alone-server}]}
