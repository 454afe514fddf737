document: workgroup-cluster-for-sql-server

applies: {workload.product: sql-server, workload.topology: availability-group, cluster.service: mscs}

clauses:
  - id: workgroup-cluster-for-sql-server.no-domain-members
    kind: requirement
    says: If any nodes of an availability group's cluster are in a workgroup, no node belongs to a domain.
    section: Prerequisites
    words: can't be joined to an Active Directory domain
    requires: {any: [{every: {nodes: {nodes.domain_role: stand-alone-server}}}, {every: {nodes: {nodes.domain_role: {is_not: stand-alone-server}}}}]}
    caps: not-supported
    why: The page makes it a criterion of an officially supported deployment, and names availability groups among its workloads.
    failed: Some nodes are in a workgroup and others in a domain.
    fix: Join all nodes to one domain, or create two clusters with a distributed availability group between them.
    asked:
      - Mix workgroup and domain nodes in a SQL cluster?
      - Can a domain-joined server be added to a workgroup AG cluster?
      - One Always On node is in Active Directory and the other is not, is that supported?
      - Must all members of a domainless WSFC be unjoined?
    examples:
      holds:
        - {workload: {product: sql-server, topology: availability-group}, cluster: {service: mscs}, nodes: [{domain_role: stand-alone-server}, {domain_role: stand-alone-server}]}
        - {workload: {product: sql-server, topology: availability-group}, cluster: {service: mscs}, nodes: [{domain_role: member-server}, {domain_role: member-server}]}
      fails:
        - {workload: {product: sql-server, topology: availability-group}, cluster: {service: mscs}, nodes: [{domain_role: stand-alone-server}, {domain_role: member-server}]}
      unknown:
        - {workload: {product: sql-server, topology: availability-group}, cluster: {service: mscs}, nodes: [{domain_role: stand-alone-server}, {}]}
      not-applicable:
        - {workload: {product: other, topology: availability-group}, cluster: {service: mscs}, nodes: [{domain_role: stand-alone-server}, {domain_role: member-server}]}
        - {workload: {product: sql-server, topology: failover-cluster-instance}, cluster: {service: mscs}, nodes: [{domain_role: stand-alone-server}, {domain_role: member-server}]}
        - {workload: {product: sql-server, topology: availability-group}, cluster: {service: none}, nodes: [{domain_role: stand-alone-server}, {domain_role: member-server}]}
