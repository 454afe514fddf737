document: domain-controllers-as-nodes

# Exchange and SQL Server have stricter rules of their own; later releases of Windows Server are in "Create a failover cluster".
applies: {all: [{cluster.service: mscs}, {not: {workload.product: [exchange-server, sql-server]}}]}

clauses:
  - id: domain-controllers-as-nodes.not-on-2012
    kind: requirement
    says: On Windows Server 2012, no node is a domain controller.
    section: More information
    words: not supported to combine the Active Directory Domain Services role
    applies: {some: {nodes: {nodes.os.release: windows-server-2012}}}
    requires: {every: {nodes: {any: [{nodes.os.release: {is_not: windows-server-2012}}, {nodes.domain_role: {none_of: [domain-controller, read-only-domain-controller]}}]}}}
    caps: not-supported
    why: The document uses these words without qualification.
    failed: "The cluster has domain controllers among its nodes, on Windows Server 2012[: {nodes}]."
    fix: Put the domain controllers on servers outside the cluster, and demote the nodes.
    asked:
      - Server 2012 DC as cluster node
      - Can Windows Server 2012 run AD DS and failover clustering together?
      - We promoted our 2012 Hyper-V cluster hosts to DCs, is that supported?
      - May Active Directory be co-located on WSFC 2012 members?
    examples:
      holds:
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2012}, domain_role: member-server}, {os: {release: windows-server-2008-r2}, domain_role: domain-controller}]}
      fails:
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2012}, domain_role: member-server}, {os: {release: windows-server-2012}, domain_role: domain-controller}]}
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2012}, domain_role: read-only-domain-controller}]}
      unknown:
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2012}}]}
      not-applicable:
        - {workload: {product: sql-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2012}, domain_role: domain-controller}]}
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2012}, domain_role: domain-controller}]}
        - {workload: {product: other}, cluster: {service: lifekeeper}, nodes: [{os: {release: windows-server-2012}, domain_role: domain-controller}]}
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008-r2}, domain_role: domain-controller}]}

  - id: domain-controllers-as-nodes.not-read-only-before-2012
    kind: requirement
    says: Before Windows Server 2012, a node may be a domain controller, but not a read-only one.
    section: More information
    words: node in a Failover Cluster to be a Read-Only Domain Controller (RODC)
    level_words: It is not supported
    applies: {some: {nodes: {nodes.os.release: {at_least: windows-server-2003, at_most: windows-server-2008-r2}}}}
    requires: {every: {nodes: {nodes.domain_role: {is_not: read-only-domain-controller}}}}
    caps: not-supported
    why: The document uses these words without qualification. It describes how nodes become domain controllers, and advises against it.
    failed: "The cluster has read-only domain controllers among its nodes[: {nodes}]."
    fix: Demote the node to a member server.
    asked:
      - RODC as 2008 R2 cluster node
      - Can a Windows Server 2008 cluster node be a DC?
      - Our branch wants its 2008 R2 cluster servers to be RODCs, supported?
      - Does a domain controller on a legacy cluster have to be writable?
    examples:
      holds:
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2003}, domain_role: domain-controller}]}
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008-r2}, domain_role: member-server}, {os: {release: windows-2000}, domain_role: member-server}]}
      fails:
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008}, domain_role: member-server}, {os: {release: windows-server-2008}, domain_role: read-only-domain-controller}]}
      unknown:
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008}}]}
      not-applicable:
        - {workload: {product: sql-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008}, domain_role: read-only-domain-controller}]}
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008}, domain_role: read-only-domain-controller}]}
        - {workload: {product: other}, cluster: {service: lifekeeper}, nodes: [{os: {release: windows-server-2008}, domain_role: read-only-domain-controller}]}
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2012}, domain_role: read-only-domain-controller}]}
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-2000}, domain_role: read-only-domain-controller}]}

  - id: domain-controllers-as-nodes.better-not-before-2012
    kind: recommendation
    says: Before Windows Server 2012, nodes are preferably not domain controllers.
    section: More information
    words: It is not recommended to combine the Active Directory Domain Services role
    applies: {some: {nodes: {nodes.os.release: {at_least: windows-server-2003, at_most: windows-server-2008-r2}}}}
    requires: {every: {nodes: {nodes.domain_role: {none_of: [domain-controller, read-only-domain-controller]}}}}
    asked:
      - DC on 2008 cluster best practice
      - Is it a good idea to run dcpromo on Windows 2003 cluster nodes?
      - To save hardware we would host AD on our 2008 R2 cluster, is that discouraged?
      - Should old MSCS nodes stay plain member servers?

  - id: domain-controllers-as-nodes.read-only-nearby
    kind: statement
    says: A Windows Server 2012 or 2012 R2 cluster may run with access to only a read-only domain controller (RODC).
    section: More information
    words: an environment that only has access to a Read-Only Domain Controller
    applies: {all: [{cluster.writable_domain_controller: false}, {some: {nodes: {nodes.os.release: [windows-server-2012, windows-server-2012-r2]}}}]}
    why: The sentence names Windows Server 2012, and the article applies to 2012 R2.
    stance: allowed
    asked:
      - failover cluster with RODC only
      - Can a 2012 R2 cluster run without a writable DC?
      - Our DMZ has just an RODC, can we put a WSFC there?
      - Does a branch office or perimeter cluster work against read-only Active Directory?

  - id: domain-controllers-as-nodes.writable-before-2012
    kind: requirement
    says: Before Windows Server 2012, the nodes can reach a writable domain controller.
    section: More information
    words: must have access to a Read-Write Domain Controller
    applies: {some: {nodes: {nodes.os.release: {at_least: windows-server-2003, at_most: windows-server-2008-r2}}}}
    requires: {cluster.writable_domain_controller: true}
    caps: not-as-asked
    why: The article says "must" and gives no support level. The level is limited, because Microsoft does not say "unsupported".
    failed: The nodes cannot reach a writable domain controller.
    fix: Give the nodes access to a writable domain controller.
    asked:
      - 2008 R2 cluster needs RWDC
      - Can a Windows Server 2008 cluster work with only an RODC?
      - Creating a 2008 R2 cluster in the DMZ fails with no writable DC, why?
      - Do legacy cluster nodes need access to read-write Active Directory?
    examples:
      holds:
        - {workload: {product: other}, cluster: {service: mscs, writable_domain_controller: true}, nodes: [{os: {release: windows-server-2003}}, {os: {release: windows-server-2012}}]}
      fails:
        - {workload: {product: other}, cluster: {service: mscs, writable_domain_controller: false}, nodes: [{os: {release: windows-server-2008-r2}}]}
      unknown:
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008}}]}
      not-applicable:
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2012}}]}
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-2000}}]}
        - {workload: {product: other}, cluster: {service: lifekeeper}, nodes: [{os: {release: windows-server-2008}}]}
        - {workload: {product: sql-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008}}]}
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008}}]}

  - id: domain-controllers-as-nodes.how-to
    kind: statement
    says: Nodes can be made domain controllers.
    section: title
    words: How to use Windows Server cluster nodes as domain controllers
    applies: {some: {nodes: {nodes.domain_role: domain-controller, nodes.os.release: {at_least: windows-server-2016}}}}
    yields_to:
      - clause: create-failover-cluster.no-domain-controller
        rule: later-document
        why: The 2025 guide excludes them; the article names no release starting with Windows Server 2016.
    stance: allowed
    asked:
      - promote cluster nodes to DCs
      - Is it technically possible to make cluster nodes domain controllers?
      - There is no other server for Active Directory, can the nodes host it themselves?
      - Does Microsoft describe running dcpromo on MSCS members?
