# Apart from the other clauses of the document: SQL Server 2016 and later runs on no older Windows, so nobody has to name the system.
document: KB327518

applies:
  all:
    - {workload.product: sql-server, workload.release: {at_least: sql-server-2012}}
    - {workload.topology: failover-cluster-instance, cluster.service: mscs}
    - {any: [{some: {nodes: {nodes.os.release: {at_least: windows-server-2012}}}}, {workload.release: {at_least: sql-server-2016}}]}

clauses:
  - id: kb327518.no-domain-controllers
    kind: requirement
    says: Failover cluster instances are not supported on nodes that are domain controllers.
    section: Use of Domain Controller Servers within Windows Server Failover Cluster
    words: aren't supported on failover cluster instance nodes configured as domain controllers
    requires: {every: {nodes: {nodes.domain_role: {none_of: [domain-controller, read-only-domain-controller]}}}}
    caps: not-supported
    why: The document says that it is not supported.
    failed: "Nodes of the failover cluster instance are domain controllers[: {nodes}]."
    fix: "Run the instance on member servers. A server cannot be promoted to or demoted from a domain controller while SQL Server is installed on it."
    stance: not-allowed
    asked:
      - FCI on a domain controller?
      - Can a SQL Server failover cluster instance be installed on a DC?
      - Cluster setup fails the domain controller rule on our node, is there a supported way?
      - May an FCI node also hold the Active Directory role?
    examples:
      holds:
        - {workload: {product: sql-server, release: sql-server-2019, topology: failover-cluster-instance}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2022}, domain_role: member-server}, {os: {release: windows-server-2022}, domain_role: member-server}]}
        - {workload: {product: sql-server, release: sql-server-2012, topology: failover-cluster-instance}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2022}, domain_role: member-server}, {os: {release: windows-server-2022}, domain_role: member-server}]}
        - {workload: {product: sql-server, release: sql-server-2019, topology: failover-cluster-instance}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2012}, domain_role: member-server}]}
        - {workload: {product: sql-server, release: sql-server-2019, topology: failover-cluster-instance}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2022}, domain_role: member-server}, {os: {release: windows-server-2008-r2}, domain_role: member-server}]}
      fails:
        - {workload: {product: sql-server, release: sql-server-2014, topology: failover-cluster-instance}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2012}, domain_role: domain-controller}, {os: {release: windows-server-2008-r2}, domain_role: domain-controller}]}
        - {workload: {product: sql-server, release: sql-server-2016, topology: failover-cluster-instance}, cluster: {service: mscs}, nodes: [{domain_role: domain-controller}]}
        - {workload: {product: sql-server, release: sql-server-2022, topology: failover-cluster-instance}, cluster: {service: mscs}, nodes: [{domain_role: domain-controller}]}
        - {workload: {product: sql-server, release: sql-server-2019, topology: failover-cluster-instance}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2022}, domain_role: domain-controller}]}
        - {workload: {product: sql-server, release: sql-server-2019, topology: failover-cluster-instance}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2022}, domain_role: read-only-domain-controller}]}
        - {workload: {product: sql-server, release: sql-server-2019, topology: failover-cluster-instance}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2022}, domain_role: member-server}, {os: {release: windows-server-2022}, domain_role: domain-controller}]}
      unknown:
        - {workload: {product: sql-server, release: sql-server-2019, topology: failover-cluster-instance}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2022}}]}
      not-applicable:
        - {workload: {product: sql-server, release: sql-server-2008-r2, topology: failover-cluster-instance}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2022}, domain_role: member-server}, {os: {release: windows-server-2022}, domain_role: member-server}]}
        - {workload: {product: sql-server, release: sql-server-2014, topology: failover-cluster-instance}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008-r2}, domain_role: member-server}]}
        - {workload: {product: exchange-server, release: sql-server-2019, topology: failover-cluster-instance}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2022}, domain_role: member-server}, {os: {release: windows-server-2022}, domain_role: member-server}]}
        - {workload: {product: sql-server, release: sql-server-2019, topology: availability-group}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2022}, domain_role: member-server}, {os: {release: windows-server-2022}, domain_role: member-server}]}
        - {workload: {product: sql-server, release: sql-server-2019, topology: failover-cluster-instance}, cluster: {service: veritas-cluster-server}, nodes: [{os: {release: windows-server-2022}, domain_role: member-server}, {os: {release: windows-server-2022}, domain_role: member-server}]}

  - id: kb327518.own-group
    kind: requirement
    says: Each failover cluster instance has its own cluster group, its own disks with drive letters, an IP address and names that are unique in the domain.
    section: Summary
    words: SQL Server Failover Cluster Instances each require a unique group
    requires: {workload.own_group: true}
    caps: requirement-not-met
    why: >-
      The document requires it and does not say how this affects support. The level is limited, because Microsoft does not say
      "unsupported".
    failed: "An instance shares its cluster group with something else."
    fix: "Give each instance its own cluster group, with its own disks, IP address and names."
    asked:
      - Two FCIs in one cluster role?
      - Does each clustered SQL Server instance need its own IP and network name?
      - We want to add a file share or application to the SQL resource group, is that supported?
      - Can clustered instances share drive letters or a virtual server name?
    examples:
      holds:
        - {workload: {product: sql-server, release: sql-server-2019, topology: failover-cluster-instance, own_group: true}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2022}}, {os: {release: windows-server-2022}}]}
        - {workload: {product: sql-server, release: sql-server-2012, topology: failover-cluster-instance, own_group: true}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2022}}, {os: {release: windows-server-2022}}]}
        - {workload: {product: sql-server, release: sql-server-2019, topology: failover-cluster-instance, own_group: true}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2012}}]}
        - {workload: {product: sql-server, release: sql-server-2019, topology: failover-cluster-instance, own_group: true}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2022}}, {os: {release: windows-server-2008-r2}}]}
      fails:
        - {workload: {product: sql-server, release: sql-server-2014, topology: failover-cluster-instance, own_group: false}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2012}}, {os: {release: windows-server-2008-r2}}]}
        - {workload: {product: sql-server, release: sql-server-2016, topology: failover-cluster-instance, own_group: false}, cluster: {service: mscs}, nodes: [{}]}
        - {workload: {product: sql-server, release: sql-server-2022, topology: failover-cluster-instance, own_group: false}, cluster: {service: mscs}, nodes: [{}]}
        - {workload: {product: sql-server, release: sql-server-2019, topology: failover-cluster-instance, own_group: false}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2022}}, {os: {release: windows-server-2022}}]}
      unknown:
        - {workload: {product: sql-server, release: sql-server-2019, topology: failover-cluster-instance}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2022}}, {os: {release: windows-server-2022}}]}
      not-applicable:
        - {workload: {product: sql-server, release: sql-server-2008-r2, topology: failover-cluster-instance, own_group: true}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2022}}, {os: {release: windows-server-2022}}]}
        - {workload: {product: sql-server, release: sql-server-2014, topology: failover-cluster-instance, own_group: true}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008-r2}}]}
        - {workload: {product: exchange-server, release: sql-server-2019, topology: failover-cluster-instance, own_group: true}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2022}}, {os: {release: windows-server-2022}}]}
        - {workload: {product: sql-server, release: sql-server-2019, topology: availability-group, own_group: true}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2022}}, {os: {release: windows-server-2022}}]}
        - {workload: {product: sql-server, release: sql-server-2019, topology: failover-cluster-instance, own_group: true}, cluster: {service: veritas-cluster-server}, nodes: [{os: {release: windows-server-2022}}, {os: {release: windows-server-2022}}]}
