document: workgroup-cluster

applies:
  all:
    - {cluster.service: mscs}
    - {not: {workload.product: exchange-server}}
    - any: [{cluster.workgroup: true}, {some: {nodes: {nodes.domain_role: stand-alone-server}}}]

clauses:
  - id: workgroup-cluster.workloads
    kind: requirement
    says: Without Active Directory, a cluster can host SQL Server availability groups and, starting with Windows Server 2025, Hyper-V virtual machines, but not a file server or a failover cluster instance.
    section: Cluster workloads
    words: Workgroup clusters aren't supported for
    requires: {every: {nodes: {in_matrix: workgroup-cluster.workloads}}}
    caps: not-supported
    why: The page names what is supported and what is not, and is silent about every other workload.
    failed: "This application is not supported in a cluster without a domain[ ({nodes})]."
    fix: Join the nodes to one Active Directory domain, and build the cluster there.
    asked:
      - Workgroup cluster supported workloads
      - Can I run a SQL FCI or file server in a cluster without AD?
      - We want Hyper-V hosts off the domain, which version allows clustering them?
      - Is a domainless Always On AG supported?
    examples:
      holds:
        - {workload: {product: sql-server, topology: availability-group}, cluster: {service: mscs}, nodes: [{domain_role: stand-alone-server, os: {release: windows-server-2016}}, {domain_role: stand-alone-server, os: {release: windows-server-2016}}]}
        - {workload: {product: sql-server, topology: availability-group}, cluster: {service: mscs}, nodes: [{domain_role: stand-alone-server, os: {release: windows-server-2025}}, {domain_role: member-server, os: {release: windows-server-2025}}]}
        - {workload: {product: hyper-v}, cluster: {service: mscs}, nodes: [{domain_role: stand-alone-server, os: {release: windows-server-2025}}]}
      fails:
        - {workload: {product: hyper-v}, cluster: {service: mscs}, nodes: [{domain_role: stand-alone-server, os: {release: windows-server-2025}}, {domain_role: stand-alone-server, os: {release: windows-server-2019}}]}
        - {workload: {product: sql-server, topology: availability-group}, cluster: {service: mscs}, nodes: [{domain_role: stand-alone-server, os: {release: windows-server-2012}}]}
        - {workload: {product: sql-server, topology: failover-cluster-instance}, cluster: {service: mscs}, nodes: [{domain_role: stand-alone-server, os: {release: windows-server-2022}}]}
        - {workload: {product: file-server}, cluster: {service: mscs}, nodes: [{domain_role: stand-alone-server, os: {release: windows-server-2025}}]}
        - {workload: {product: hyper-v}, cluster: {service: mscs, workgroup: true}, nodes: [{domain_role: member-server, os: {release: windows-server-2022}}]}
        - {workload: {product: sql-server, topology: availability-group}, cluster: {service: mscs}, nodes: [{domain_role: stand-alone-server, os: {release: windows-server-2012-r2}}]}
      unknown:
        - {workload: {product: other, topology: availability-group}, cluster: {service: mscs}, nodes: [{domain_role: stand-alone-server, os: {release: windows-server-2022}}]}
        - {workload: {product: sql-server, topology: none}, cluster: {service: mscs}, nodes: [{domain_role: stand-alone-server, os: {release: windows-server-2022}}]}
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{domain_role: stand-alone-server, os: {release: windows-server-2025}}]}
        - {workload: {product: hyper-v}, cluster: {service: mscs}, nodes: [{domain_role: stand-alone-server, os: {release: azure-local}}]}
        - {workload: {product: hyper-v}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2025}}]}
      not-applicable:
        - {workload: {product: exchange-server}, cluster: {service: mscs, workgroup: false}, nodes: [{domain_role: stand-alone-server, os: {release: windows-server-2022}}]}
        - {workload: {product: file-server}, cluster: {service: lifekeeper}, nodes: [{domain_role: stand-alone-server, os: {release: windows-server-2022}}]}
        - {workload: {product: file-server}, cluster: {service: mscs, workgroup: false}, nodes: [{domain_role: member-server, os: {release: windows-server-2022}}]}

  - id: workgroup-cluster.storage-and-witness
    kind: statement
    says: A workgroup cluster stores its data on Storage Spaces Direct, a SAN or SMB 3.0 shares, and uses a cloud, disk or USB witness.
    section: Prerequisites
    words: Either a Cloud Witness, Disk Witness, or USB Witness can be used
    asked:
      - workgroup cluster quorum and storage options
      - Can a cluster without Active Directory use S2D or a SAN?
      - Our nodes are not domain joined, which witness can we configure?
      - Does a domainless WSFC work with cloud witness or SMB3 storage?

  - id: workgroup-cluster.no-domain-members
    kind: requirement
    says: If any nodes are in a workgroup, no node belongs to a domain.
    section: Prerequisites
    words: can't be joined to an Active Directory domain
    level_words: to meet the criteria for an officially supported deployment
    # For availability groups the page of SQL Server allows a mix; its subject is narrower.
    applies: {not: {workload.product: sql-server}}
    effective: {from: 2024-07-16}
    requires: {any: [{every: {nodes: {nodes.domain_role: stand-alone-server}}}, {every: {nodes: {nodes.domain_role: {is_not: stand-alone-server}}}}]}
    caps: not-supported
    why: The page lists it among the criteria for an officially supported deployment. The 2024-04-09 revision does not have the sentence.
    failed: Some nodes are in a workgroup and others in a domain.
    fix: Join all nodes to one domain, or move all to a workgroup and rename those that were in the domain.
    asked:
      - mix workgroup and domain nodes
      - Can a domain-joined server join a workgroup cluster?
      - Our DMZ replica is not in AD while the others are, can they form one WSFC?
      - Must all members of a domainless cluster be unjoined?
    examples:
      holds:
        - {workload: {product: hyper-v}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2025}, domain_role: stand-alone-server}]}
        - {workload: {product: hyper-v}, cluster: {service: mscs, workgroup: true}, nodes: [{os: {release: windows-server-2025}, domain_role: member-server}]}
      fails:
        - {workload: {product: hyper-v}, cluster: {service: mscs, workgroup: false}, nodes: [{os: {release: windows-server-2025}, domain_role: stand-alone-server}, {os: {release: windows-server-2025}, domain_role: member-server}]}
      unknown:
        - {workload: {product: hyper-v}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2025}, domain_role: stand-alone-server}, {os: {release: windows-server-2025}}]}
      not-applicable:
        - {workload: {product: sql-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2025}, domain_role: stand-alone-server}]}
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2025}, domain_role: stand-alone-server}]}
        - {workload: {product: hyper-v}, cluster: {service: lifekeeper}, nodes: [{os: {release: windows-server-2025}, domain_role: stand-alone-server}]}
        - {workload: {product: hyper-v}, cluster: {service: mscs, workgroup: false}, nodes: [{os: {release: windows-server-2025}, domain_role: member-server}]}

  - id: workgroup-cluster.one-release
    kind: requirement
    says: All nodes of a cluster without Active Directory run the same release of Windows Server.
    section: Prerequisites
    words: workgroup cluster nodes are running the same version of Windows Server
    level_words: to meet the criteria for an officially supported deployment
    requires: {same: nodes.os.release}
    caps: not-supported
    why: The page lists it among the criteria for an officially supported deployment, and makes no exception for an upgrade.
    failed: "The nodes of this workgroup cluster run different releases: {nodes.os.release}."
    fix: Upgrade every node to the same release.
    asked:
      - mixed OS in workgroup cluster
      - Can a domainless cluster have 2022 and 2025 nodes together?
      - We want to add a newer Windows server to our non-domain WSFC, supported?
      - Must operating system versions match in an AD-less failover cluster?
    examples:
      holds:
        - {workload: {product: hyper-v}, cluster: {service: mscs, workgroup: true}, nodes: [{os: {release: windows-server-2025}, domain_role: member-server}, {os: {release: windows-server-2025}, domain_role: member-server}]}
      fails:
        - {workload: {product: sql-server}, cluster: {service: mscs, workgroup: false}, nodes: [{os: {release: windows-server-2025}, domain_role: stand-alone-server}, {os: {release: windows-server-2022}, domain_role: member-server}]}
      unknown:
        - {workload: {product: hyper-v}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2025}, domain_role: stand-alone-server}, {}]}
      not-applicable:
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2025}, domain_role: stand-alone-server}]}
        - {workload: {product: hyper-v}, cluster: {service: lifekeeper}, nodes: [{os: {release: windows-server-2025}, domain_role: stand-alone-server}]}
        - {workload: {product: hyper-v}, cluster: {service: mscs, workgroup: false}, nodes: [{os: {release: windows-server-2025}, domain_role: member-server}]}
