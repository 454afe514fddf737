document: KB281662-for-sql-server

# What KB 327518 and the prerequisites of availability groups leave out: releases of SQL Server or of Windows before 2012.
applies: {workload.product: sql-server, workload.topology: [failover-cluster-instance, availability-group], cluster.service: mscs}

clauses:
  - id: kb281662-for-sql-server.no-domain-controllers
    kind: requirement
    says: SQL Server is not supported in a cluster whose nodes are domain controllers.
    section: More information
    words: supported in a clustered configuration where the cluster nodes are domain controllers
    level_words: Is not supported in a clustered configuration
    applies: {any: [{workload.release: {at_most: sql-server-2008-r2}}, {all: [{workload.release: {at_most: sql-server-2014}}, {every: {nodes: {nodes.os.release: {at_most: windows-server-2008-r2}}}}]}]}
    requires: {every: {nodes: {nodes.domain_role: {none_of: [domain-controller, read-only-domain-controller]}}}}
    caps: not-supported
    why: The document says this about SQL Server without naming a release, and again for Windows Server 2003 to 2008 R2.
    failed: "Nodes of the SQL Server cluster are domain controllers[: {nodes}]."
    fix: Run SQL Server on member servers, and keep domain controllers outside the cluster.
    stance: not-allowed
    asked:
      - SQL cluster nodes as DCs?
      - Can I promote my SQL Server cluster nodes to domain controllers?
      - Our branch office has two servers for both Active Directory and clustered SQL, is that supported?
      - May AD DS coexist with SQL Server on a WSFC?
    examples:
      holds:
        - {workload: {product: sql-server, release: sql-server-2008-r2, topology: failover-cluster-instance}, cluster: {service: mscs}, nodes: [{domain_role: member-server, os: {release: windows-server-2012}}]}
        - {workload: {product: sql-server, release: sql-server-2014, topology: availability-group}, cluster: {service: mscs}, nodes: [{domain_role: member-server, os: {release: windows-server-2008-r2}}]}
        - {workload: {product: sql-server, release: sql-server-2012, topology: failover-cluster-instance}, cluster: {service: mscs}, nodes: [{domain_role: member-server, os: {release: windows-server-2008}}]}
      fails:
        - {workload: {product: sql-server, release: sql-server-2008, topology: failover-cluster-instance}, cluster: {service: mscs}, nodes: [{domain_role: domain-controller, os: {release: windows-server-2012}}, {domain_role: member-server}]}
        - {workload: {product: sql-server, release: sql-server-2008-r2, topology: failover-cluster-instance}, cluster: {service: mscs}, nodes: [{domain_role: read-only-domain-controller, os: {release: windows-server-2012}}]}
      unknown:
        - {workload: {product: sql-server, release: sql-server-2008, topology: failover-cluster-instance}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2012}}]}
      not-applicable:
        - {workload: {product: sql-server, release: sql-server-2012, topology: failover-cluster-instance}, cluster: {service: mscs}, nodes: [{domain_role: member-server, os: {release: windows-server-2012}}]}
        - {workload: {product: sql-server, release: sql-server-2016, topology: failover-cluster-instance}, cluster: {service: mscs}, nodes: [{domain_role: member-server, os: {release: windows-server-2008-r2}}]}
        - {workload: {product: sql-server, release: sql-server-2012, topology: failover-cluster-instance}, cluster: {service: mscs}, nodes: [{domain_role: member-server, os: {release: windows-server-2008-r2}}, {os: {release: windows-server-2012}}]}
        - {workload: {product: other, release: sql-server-2008, topology: failover-cluster-instance}, cluster: {service: mscs}, nodes: [{domain_role: member-server, os: {release: windows-server-2012}}]}
        - {workload: {product: sql-server, release: sql-server-2008, topology: scale-out-file-server}, cluster: {service: mscs}, nodes: [{domain_role: member-server, os: {release: windows-server-2012}}]}
        - {workload: {product: sql-server, release: sql-server-2008, topology: failover-cluster-instance}, cluster: {service: veritas-cluster-server}, nodes: [{domain_role: member-server, os: {release: windows-server-2012}}]}
