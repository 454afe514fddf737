document: KB281662

applies: {workload.product: exchange-server, cluster.service: mscs}

clauses:
  - id: kb281662.exchange-on-domain-controllers
    kind: requirement
    says: Exchange is not supported in a cluster whose nodes are domain controllers.
    section: More information
    words: clustered configuration where the cluster nodes are domain controllers
    level_words: Microsoft Exchange Server - Is not supported in a clustered configuration
    requires: {every: {nodes: {nodes.domain_role: {none_of: [domain-controller, read-only-domain-controller]}}}}
    caps: not-supported
    failed: "Exchange runs in a cluster with a domain controller among its nodes[: {nodes}]."
    fix: Run Exchange on member servers of one domain and keep domain controllers outside the cluster.
    why: The document uses these words without qualification and points to KB 898634. The same article also advises on nodes that are domain controllers; that advice is for clusters without Exchange and SQL Server.
    stance: not-allowed
    asked:
      - Exchange cluster whose nodes are DCs
      - Can both Exchange cluster nodes be domain controllers?
      - We have only two servers for Active Directory and clustered mail, is that supported?
      - May I use domainlets under a clustered Exchange?
    examples:
      holds:
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{domain_role: member-server}]}
      fails:
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{domain_role: member-server}, {domain_role: domain-controller}]}
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{domain_role: read-only-domain-controller}]}
      unknown:
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{domain_role: member-server}, {}]}
      not-applicable:
        - {workload: {product: sql-server}, cluster: {service: mscs}, nodes: [{domain_role: member-server}]}
        - {workload: {product: exchange-server}, cluster: {service: veritas-cluster-server}, nodes: [{domain_role: member-server}]}

  - id: kb281662.no-domain-controller-on-2012
    kind: requirement
    says: On Windows Server 2012, a failover cluster on domain controllers is not supported, regardless of the workload.
    section: More information
    words: not supported to combine the Active Directory Domain Services role
    applies: {some: {nodes: {nodes.os.release: windows-server-2012}}}
    requires: {every: {nodes: {any: [{nodes.os.release: {is_not: windows-server-2012}}, {nodes.domain_role: {none_of: [domain-controller, read-only-domain-controller]}}]}}}
    caps: not-supported
    failed: "A node of the cluster is a domain controller[: {nodes}]."
    fix: Use member servers as nodes and keep domain controllers outside the cluster.
    why: The document uses these words without qualification; for the releases from 2003 to 2008 R2 it only advises against it.
    stance: not-allowed
    asked:
      - Windows Server 2012 failover cluster on DCs
      - Can a 2012 cluster node be a domain controller?
      - We want AD DS on both Server 2012 Hyper-V cluster hosts, is that supported?
      - Is dcpromo allowed on a WSFC node under Windows 2012?
    examples:
      holds:
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2012}, domain_role: member-server}]}
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2012}, domain_role: member-server}, {os: {release: windows-server-2008-r2}, domain_role: domain-controller}]}
      fails:
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2012}, domain_role: domain-controller}]}
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2012}, domain_role: read-only-domain-controller}]}
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2012}, domain_role: member-server}, {os: {release: windows-server-2012}, domain_role: domain-controller}]}
      unknown:
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2012}}]}
      not-applicable:
        - {workload: {product: sql-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2012}, domain_role: member-server}]}
        - {workload: {product: exchange-server}, cluster: {service: veritas-cluster-server}, nodes: [{os: {release: windows-server-2012}, domain_role: member-server}]}
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008-r2}, domain_role: member-server}]}

  - id: kb281662.no-read-only-domain-controller
    kind: requirement
    says: A node of a failover cluster on Windows Server 2003, 2008 or 2008 R2 may not be a read-only domain controller.
    section: More information
    words: node in a Failover Cluster to be a Read-Only Domain Controller (RODC)
    level_words: It is not supported
    applies: {some: {nodes: {nodes.os.release: [windows-server-2003, windows-server-2008, windows-server-2008-r2]}}}
    requires: {every: {nodes: {nodes.domain_role: {is_not: read-only-domain-controller}}}}
    caps: not-supported
    failed: "A node of the cluster is a read-only domain controller[: {nodes}]."
    fix: Use member servers as nodes.
    why: The document uses these words without qualification.
    stance: not-allowed
    asked:
      - RODC as cluster node in Windows
      - Can a Windows 2008 R2 failover cluster node be an RODC?
      - In our branch office we want to cluster the read-only DC, is that supported?
      - May read-only Active Directory and clustering share a server?
    examples:
      holds:
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008}, domain_role: member-server}]}
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2003}, domain_role: member-server}]}
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008-r2}, domain_role: member-server}]}
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008}, domain_role: member-server}, {os: {release: windows-2000}, domain_role: member-server}]}
      fails:
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008}, domain_role: member-server}, {os: {release: windows-server-2008}, domain_role: read-only-domain-controller}]}
      unknown:
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008}}]}
      not-applicable:
        - {workload: {product: sql-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008}, domain_role: member-server}]}
        - {workload: {product: exchange-server}, cluster: {service: veritas-cluster-server}, nodes: [{os: {release: windows-server-2008}, domain_role: member-server}]}
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-2000}, domain_role: member-server}]}

  - id: kb281662.reach-writable-domain-controller
    kind: requirement
    says: The nodes of a failover cluster on Windows Server 2003, 2008 or 2008 R2 must reach a writable domain controller.
    section: More information
    words: must have access to a Read-Write Domain Controller
    applies: {some: {nodes: {nodes.os.release: [windows-server-2003, windows-server-2008, windows-server-2008-r2]}}}
    requires: {cluster.writable_domain_controller: true}
    caps: requirement-not-met
    failed: The nodes cannot reach a writable domain controller.
    fix: Allow network access to one, or place one near the cluster.
    why: The document says "must", and gives no support level for a cluster that cannot reach one.
    asked:
      - Windows Cluster needs writable DC
      - Can a Windows 2008 R2 cluster work with only an RODC available?
      - Our DMZ cluster is firewalled from the read-write DCs, is that a problem?
      - Do 2003 or 2008 nodes need connectivity to an RWDC?
    examples:
      holds:
        - {workload: {product: exchange-server}, cluster: {service: mscs, writable_domain_controller: true}, nodes: [{os: {release: windows-server-2008}}]}
        - {workload: {product: exchange-server}, cluster: {service: mscs, writable_domain_controller: true}, nodes: [{os: {release: windows-server-2003}}]}
        - {workload: {product: exchange-server}, cluster: {service: mscs, writable_domain_controller: true}, nodes: [{os: {release: windows-server-2008-r2}}]}
        - {workload: {product: exchange-server}, cluster: {service: mscs, writable_domain_controller: true}, nodes: [{os: {release: windows-server-2008}}, {os: {release: windows-2000}}]}
      fails:
        - {workload: {product: exchange-server}, cluster: {service: mscs, writable_domain_controller: false}, nodes: [{os: {release: windows-server-2008}}]}
      unknown:
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008}}]}
      not-applicable:
        - {workload: {product: sql-server}, cluster: {service: mscs, writable_domain_controller: true}, nodes: [{os: {release: windows-server-2008}}]}
        - {workload: {product: exchange-server}, cluster: {service: veritas-cluster-server, writable_domain_controller: true}, nodes: [{os: {release: windows-server-2008}}]}
        - {workload: {product: exchange-server}, cluster: {service: mscs, writable_domain_controller: true}, nodes: [{os: {release: windows-2000}}]}

  - id: kb281662.nodes-in-a-domain
    kind: requirement
    says: The nodes of a cluster that runs Exchange 2003 or earlier belong to a domain.
    section: More information
    words: no link with a domain, you must configure the cluster nodes
    applies: {workload.release: {at_most: "2003"}}
    requires: {every: {nodes: {nodes.domain_role: {is_not: stand-alone-server}}}}
    caps: requirement-not-met
    failed: "A cluster node is not in a domain[: {nodes}]."
    fix: Join all nodes to one domain.
    why: Without a domain the nodes must be made domain controllers, which the same article rules out for Exchange. It gives no support level. Later releases state this in their own guides.
    asked:
      - Exchange 2003 cluster in a workgroup
      - Do Exchange 2000 or 5.5 cluster nodes have to be domain-joined?
      - We have no domain at this site, can we still cluster old Exchange?
      - Can standalone servers form an MSCS mail cluster?
    examples:
      holds:
        - {workload: {product: exchange-server, release: "2003"}, cluster: {service: mscs}, nodes: [{domain_role: member-server}]}
        - {workload: {product: exchange-server, release: "2000"}, cluster: {service: mscs}, nodes: [{domain_role: domain-controller}]}
      fails:
        - {workload: {product: exchange-server, release: "2003"}, cluster: {service: mscs}, nodes: [{domain_role: member-server}, {domain_role: stand-alone-server}]}
      unknown:
        - {workload: {product: exchange-server, release: "2003"}, cluster: {service: mscs}, nodes: [{}]}
      not-applicable:
        - {workload: {product: exchange-server, release: "2007"}, cluster: {service: mscs}, nodes: [{domain_role: stand-alone-server}]}
        - {workload: {product: sql-server, release: "2003"}, cluster: {service: mscs}, nodes: [{domain_role: stand-alone-server}]}
        - {workload: {product: exchange-server, release: "2003"}, cluster: {service: veritas-cluster-server}, nodes: [{domain_role: stand-alone-server}]}

  - id: kb281662.read-only-is-enough-for-2012
    kind: statement
    says: A cluster on Windows Server 2012 is supported if it can reach only a read-only domain controller; this does not cover what Exchange itself needs.
    section: More information
    words: that only has access to a Read-Only Domain Controller (RODC)
    applies: {some: {nodes: {nodes.os.release: windows-server-2012}}}
    asked:
      - Server 2012 cluster with RODC only
      - Is a Windows 2012 failover cluster supported without a writable DC?
      - Our branch or DMZ only has a read-only DC, can we build a 2012 cluster there?
      - Does RODC support for clustering also cover Exchange?

  - id: kb281662.see-exchange-policy
    kind: include
    documents: [KB898634]
    says: Domain controllers as nodes of Exchange clusters are covered in another document.
    section: More information
    words: Active Directory domain controllers are not supported as Exchange Server cluster nodes
    asked:
      - Which article covers DCs as Exchange cluster nodes?
      - Where do I read more on domain controllers in Exchange clusters?
