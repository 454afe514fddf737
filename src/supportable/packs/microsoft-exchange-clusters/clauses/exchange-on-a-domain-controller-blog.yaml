document: exchange-on-a-domain-controller-blog

applies: {workload.product: exchange-server, workload.release: "2010", workload.topology: database-availability-group, cluster.service: mscs}

clauses:
  - id: exchange-2010-dag.no-domain-controller
    kind: requirement
    says: A member of an Exchange 2010 database availability group may not be a domain controller.
    section: DAG Mailbox Server
    words: will be a DAG member, then this is not supported
    requires: {every: {nodes: {nodes.domain_role: {none_of: [domain-controller, read-only-domain-controller]}}}}
    caps: not-supported
    failed: "A DAG member is a domain controller[: {nodes}]."
    fix: Run Exchange on member servers of one domain and keep domain controllers outside the cluster.
    why: The page uses these words; it is a Microsoft engineer's page that quotes the help for Add-DatabaseAvailabilityGroupServer.
    stance: not-allowed
    asked:
      - Exchange 2010 DAG on a DC
      - Can a 2010 DAG member also be a domain controller?
      - Small office with two servers, can both run Active Directory and an Exchange 2010 DAG?
      - Is dcpromo supported on a 2010 mailbox node in a DAG?
    examples:
      holds:
        - {workload: {product: exchange-server, release: "2010", topology: database-availability-group}, cluster: {service: mscs}, nodes: [{domain_role: member-server}]}
      fails:
        - {workload: {product: exchange-server, release: "2010", topology: database-availability-group}, cluster: {service: mscs}, nodes: [{domain_role: member-server}, {domain_role: domain-controller}]}
        - {workload: {product: exchange-server, release: "2010", topology: database-availability-group}, cluster: {service: mscs}, nodes: [{domain_role: read-only-domain-controller}]}
      unknown:
        - {workload: {product: exchange-server, release: "2010", topology: database-availability-group}, cluster: {service: mscs}, nodes: [{domain_role: member-server}, {}]}
      not-applicable:
        - {workload: {product: other, release: "2010", topology: database-availability-group}, cluster: {service: mscs}, nodes: [{domain_role: member-server}]}
        - {workload: {product: exchange-server, release: "2007", topology: database-availability-group}, cluster: {service: mscs}, nodes: [{domain_role: member-server}]}
        - {workload: {product: exchange-server, release: "2010", topology: cluster-continuous-replication}, cluster: {service: mscs}, nodes: [{domain_role: member-server}]}
        - {workload: {product: exchange-server, release: "2010", topology: database-availability-group}, cluster: {service: veritas-cluster-server}, nodes: [{domain_role: member-server}]}

  - id: exchange-2010-dag.windows-edition
    kind: requirement
    says: A member of an Exchange 2010 database availability group runs the Enterprise or Datacenter Edition of Windows Server 2008 or 2008 R2.
    section: DAG Mailbox Server
    words: must be running Windows Server 2008 Enterprise or Datacenter Edition
    applies: {every: {nodes: {nodes.os.release: {at_most: windows-server-2008-r2}}}}
    requires: {every: {nodes: {nodes.os.release: [windows-server-2008, windows-server-2008-r2], nodes.os.edition: [enterprise, datacenter]}}}
    answers: [product-on-system]
    caps: requirement-not-met
    failed: "A DAG member does not run the Enterprise or Datacenter Edition of Windows Server 2008 or 2008 R2[: {nodes}]."
    fix: Use the Enterprise or Datacenter Edition of Windows Server 2008 or 2008 R2.
    why: The page says "must" and gives no support level. It is a Microsoft engineer's page that quotes the product help and says nothing about later releases of Windows.
    asked:
      - Windows edition for an Exchange 2010 DAG
      - Can a 2010 DAG run on Windows 2008 R2 Standard?
      - Failover clustering is missing on our Exchange 2010 server, do we need Windows Enterprise?
      - Which OS SKU do 2010 DAG nodes need?
    examples:
      holds:
        - {workload: {product: exchange-server, release: "2010", topology: database-availability-group}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008, edition: enterprise}}]}
        - {workload: {product: exchange-server, release: "2010", topology: database-availability-group}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008-r2, edition: enterprise}}]}
        - {workload: {product: exchange-server, release: "2010", topology: database-availability-group}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008, edition: datacenter}}]}
      fails:
        - {workload: {product: exchange-server, release: "2010", topology: database-availability-group}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008-r2, edition: enterprise}}, {os: {release: windows-server-2008-r2, edition: standard}}]}
        - {workload: {product: exchange-server, release: "2010", topology: database-availability-group}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2003-r2, edition: enterprise}}]}
      unknown:
        - {workload: {product: exchange-server, release: "2010", topology: database-availability-group}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008}}]}
      not-applicable:
        - {workload: {product: other, release: "2010", topology: database-availability-group}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008, edition: enterprise}}]}
        - {workload: {product: exchange-server, release: "2007", topology: database-availability-group}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008, edition: enterprise}}]}
        - {workload: {product: exchange-server, release: "2010", topology: cluster-continuous-replication}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008, edition: enterprise}}]}
        - {workload: {product: exchange-server, release: "2010", topology: database-availability-group}, cluster: {service: veritas-cluster-server}, nodes: [{os: {release: windows-server-2008, edition: enterprise}}]}
        - {workload: {product: exchange-server, release: "2010", topology: database-availability-group}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008, edition: enterprise}}, {os: {release: windows-server-2012, edition: enterprise}}]}
