document: domain-independent-availability-groups

applies: {all: [{workload.product: sql-server}, {workload.topology: availability-group}, {cluster.service: mscs}]}

clauses:
  - id: domain-independent-availability-groups.one-domain
    kind: requirement
    says: The nodes belong to one domain, unless the cluster is a workgroup cluster.
    section: "[opening]"
    words: different domains, even trusted domains, do not work
    requires: {any: [{same: nodes.domain}, {cluster.workgroup: true}]}
    caps: not-supported
    why: The page says that it does not work.
    failed: "The nodes belong to different domains[: {nodes.domain}]."
    fix: Join all nodes to one domain, or create a workgroup cluster (SQL Server 2016 and Windows Server 2016 or later), whose endpoints use certificates.
    asked:
      - AG replicas in different AD domains?
      - Can a SQL Server availability group span two forests?
      - After a merger our DR server is in another domain, can it join the Always On cluster?
      - Do AOAG nodes have to be in the same Active Directory?
    examples:
      holds:
        - {workload: {product: sql-server, topology: availability-group}, cluster: {service: mscs, workgroup: true}, nodes: []}
        - {workload: {product: sql-server, topology: availability-group}, cluster: {service: mscs}, nodes: [{}]}
        - {workload: {product: sql-server, topology: availability-group}, cluster: {service: mscs, workgroup: true}, nodes: [{domain: a.example}, {}]}
      fails:
        - {workload: {product: sql-server, topology: availability-group}, cluster: {service: mscs, workgroup: false}, nodes: [{domain: a.example}, {domain: b.example}]}
      unknown:
        - {workload: {}, cluster: {}, nodes: [{}]}
        - {workload: {product: sql-server}, cluster: {service: mscs}, nodes: [{}]}
      not-applicable:
        - {workload: {product: exchange-server}, cluster: {}, nodes: [{}]}
        - {workload: {}, cluster: {service: other}, nodes: [{domain: a.example}]}

  - id: domain-independent-availability-groups.from-2016
    kind: requirement
    says: An availability group on a workgroup cluster needs SQL Server 2016 and Windows Server 2016, or later.
    section: "[opening]"
    words: Windows Server 2016 introduced a new kind of Windows Server failover cluster
    applies: {any: [{cluster.workgroup: true}, {some: {nodes: {nodes.domain_role: stand-alone-server}}}]}
    requires: {all: [{workload.release: {at_least: sql-server-2016}}, {every: {nodes: {nodes.os.release: {at_least: windows-server-2016}}}}]}
    caps: not-supported
    why: Earlier releases do not have the feature; their nodes always had to be joined to one domain.
    failed: "{workload.release} on {nodes.os.release} needs nodes that belong to a domain."
    fix: Join all nodes to one domain, or upgrade SQL Server and Windows Server to 2016 or later.
    asked:
      - Always On without Active Directory, minimum version?
      - Can SQL Server 2014 run an AG on a workgroup cluster?
      - We have no domain controller and Windows Server 2012 R2, can we build an availability group?
      - Which releases support a domainless or domain-independent AG?
    examples:
      holds:
        - {workload: {product: sql-server, topology: availability-group, release: sql-server-2016}, cluster: {service: mscs, workgroup: true}, nodes: [{os: {release: windows-server-2016}}]}
        - {workload: {product: sql-server, topology: availability-group, release: sql-server-2016}, cluster: {service: mscs, workgroup: true}, nodes: [{os: {release: windows-server-2019}}]}
      fails:
        - {workload: {product: sql-server, topology: availability-group, release: sql-server-2012}, cluster: {service: mscs, workgroup: true}, nodes: [{os: {release: windows-server-2022}}]}
        - {workload: {product: sql-server, topology: availability-group, release: sql-server-2014}, cluster: {service: mscs, workgroup: true}, nodes: [{domain_role: member-server, os: {release: windows-server-2016}}]}
        - {workload: {product: sql-server, topology: availability-group, release: sql-server-2016}, cluster: {service: mscs, workgroup: true}, nodes: [{domain_role: member-server, os: {release: windows-server-2012-r2}}]}
      unknown:
        - {workload: {product: sql-server, topology: availability-group, release: sql-server-2016}, cluster: {service: mscs, workgroup: true}, nodes: []}
        - {workload: {product: sql-server, topology: availability-group, release: sql-server-2017}, cluster: {service: mscs, workgroup: false}, nodes: [{domain_role: stand-alone-server}]}
      not-applicable:
        - {workload: {product: sql-server, topology: availability-group, release: sql-server-2016}, cluster: {service: mscs, workgroup: false}, nodes: []}
        - {workload: {product: exchange-server, release: sql-server-2012}, cluster: {workgroup: true}, nodes: [{}]}
        - {workload: {product: sql-server, topology: single-copy-cluster, release: sap-hana-2.0}, cluster: {}, nodes: [{}]}
        - {workload: {topology: availability-group, release: sql-server-2016}, cluster: {service: other}, nodes: [{}]}

  - id: domain-independent-availability-groups.no-kerberos
    kind: statement
    says: On a workgroup cluster, the endpoints use certificates, all nodes have the same DNS suffix, and the listener does not support Kerberos.
    section: "[known caveats]"
    words: there is no Kerberos support for the listener
    applies: {any: [{cluster.workgroup: true}, {some: {nodes: {nodes.domain_role: stand-alone-server}}}]}
    asked:
      - Kerberos on a workgroup AG listener?
      - Do I need certificates for Always On endpoints without a domain?
      - Our non-domain SQL Server nodes cannot form the cluster, is a primary DNS suffix required?
      - How does authentication work in a domainless availability group?

  - id: domain-independent-availability-groups.mixed-nodes
    kind: statement
    says: A workgroup cluster may mix nodes that are joined to a domain with nodes that are not.
    section: "[opening]"
    words: with a combination of domain-joined and non-domain-joined nodes
    applies: {some: {nodes: {nodes.domain_role: stand-alone-server}}}
    yields_to:
      - clause: workgroup-cluster-for-sql-server.no-domain-members
        rule: later-document
        why: The SQL Server guide, last changed in April 2024, allows mixed nodes; the Windows Server guide of July 2024 does not.
    stance: allowed
    asked:
      - Domain-joined and workgroup nodes in one AG?
      - Can a non-domain server be a replica beside domain members?
      - Our DMZ SQL Server is not in Active Directory but the primary is, can they form a cluster?
      - Does a domain-independent availability group allow mixed membership?

  - id: domain-independent-availability-groups.data-centres
    kind: statement
    says: An availability group may span data centres.
    section: "[opening]"
    words: A traditional availability group spanning more than one data center
    applies: {cluster.geographically_dispersed: true}
    stance: allowed
    asked:
      - Always On across two data centers?
      - Can a SQL Server AG have a replica at a remote site?
      - We want an offsite secondary over the WAN for disaster recovery, is that supported?
      - Is a stretched multi-site availability group possible?
