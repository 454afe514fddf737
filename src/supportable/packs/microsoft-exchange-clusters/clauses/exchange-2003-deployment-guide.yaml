document: exchange-2003-deployment-guide

applies: {workload.product: exchange-server, workload.release: "2003", cluster.service: mscs}

clauses:
  - id: exchange-2003-deployment.windows-2000-sp4
    kind: requirement
    says: Cluster nodes on Windows 2000 need Windows 2000 SP4.
    section: Table 3, requirements for running Exchange Setup on a cluster server
    words: Windows 2000 Service Pack 4 (SP4) is required
    applies: {some: {nodes: {nodes.os.release: windows-2000}}}
    requires: {every: {nodes: {any: [{nodes.os.release: {is_not: windows-2000}}, {nodes.os.service_pack: {at_least: 4}}]}}}
    caps: requirement-not-met
    failed: Windows 2000 runs without Service Pack 4[ on {nodes}].
    fix: Install Windows 2000 Service Pack 4 on every node.
    why: The document calls it required and gives no support level; KB 810986 lists the combination without naming a Windows service pack.
    asked:
      - Windows 2000 service pack for an Exchange 2003 cluster
      - Is Win2k SP3 enough for clustered Exchange 2003?
      - Our nodes run Windows 2000 with an old service pack, must we patch first?
      - What minimum OS patch level do W2K nodes need?
    examples:
      holds:
        - {workload: {product: exchange-server, release: "2003"}, cluster: {service: mscs}, nodes: [{os: {release: windows-2000, service_pack: 4}}]}
        - {workload: {product: exchange-server, release: "2003"}, cluster: {service: mscs}, nodes: [{os: {release: windows-2000, service_pack: 4}}, {os: {release: windows-server-2003, service_pack: 1}}]}
        - {workload: {product: exchange-server, release: "2003"}, cluster: {service: mscs}, nodes: [{os: {release: windows-2000, service_pack: 5}}]}
      fails:
        - {workload: {product: exchange-server, release: "2003"}, cluster: {service: mscs}, nodes: [{os: {release: windows-2000, service_pack: 3}}]}
        - {workload: {product: exchange-server, release: "2003"}, cluster: {service: mscs}, nodes: [{os: {release: windows-2000, service_pack: 4}}, {os: {release: windows-2000, service_pack: 3}}]}
      unknown:
        - {workload: {product: exchange-server, release: "2003"}, cluster: {service: mscs}, nodes: [{os: {release: windows-2000}}]}
      not-applicable:
        - {workload: {product: other, release: "2003"}, cluster: {service: mscs}, nodes: [{os: {release: windows-2000, service_pack: 4}}]}
        - {workload: {product: exchange-server, release: "2000"}, cluster: {service: mscs}, nodes: [{os: {release: windows-2000, service_pack: 4}}]}
        - {workload: {product: exchange-server, release: "2003"}, cluster: {service: veritas-cluster-server}, nodes: [{os: {release: windows-2000, service_pack: 4}}]}
        - {workload: {product: exchange-server, release: "2003"}, cluster: {service: mscs}, nodes: [{os: {release: windows-nt-4.0, service_pack: 4}}]}

  - id: exchange-2003-deployment.msdtc-runs
    kind: requirement
    says: The Distributed Transaction Coordinator must run on a node of the cluster.
    section: Table 3, requirements for running Exchange Setup on a cluster server
    words: The MSDTC must be running on one of the nodes
    requires: {cluster.msdtc: {present: true}}
    caps: requirement-not-met
    failed: The Distributed Transaction Coordinator (MSDTC) is not running on any node.
    fix: Create its clustered resource in the default cluster group and bring it online.
    why: The document says "must" and gives no support level.
    asked:
      - MSDTC for Exchange 2003 cluster
      - Does clustered Exchange need a DTC resource?
      - Exchange setup complains that the Distributed Transaction Coordinator is not running, why?
      - Can I disable or skip MS DTC on all nodes?
    examples:
      holds:
        - {workload: {product: exchange-server, release: "2003"}, cluster: {service: mscs, msdtc: in-other-group}}
      fails:
        - {workload: {product: exchange-server, release: "2003"}, cluster: {service: mscs, msdtc: none}}
      unknown:
        - {workload: {product: exchange-server, release: "2003"}, cluster: {service: mscs}}
      not-applicable:
        - {workload: {product: other, release: "2003"}, cluster: {service: mscs, msdtc: in-other-group}}
        - {workload: {product: exchange-server, release: "2000"}, cluster: {service: mscs, msdtc: in-other-group}}
        - {workload: {product: exchange-server, release: "2003"}, cluster: {service: veritas-cluster-server, msdtc: in-other-group}}

  - id: exchange-2003-deployment.msdtc-in-default-group
    kind: recommendation
    says: The clustered Distributed Transaction Coordinator should be in the default cluster group.
    section: Table 3, requirements for running Exchange Setup on a cluster server
    words: The clustered MSDTC resource should exist in the default cluster group
    requires: {cluster.msdtc: in-default-group}
    asked:
      - MSDTC resource placement for Exchange 2003
      - Should DTC get its own group and disk?
      - I am creating the MSDTC resource, does it go with the quorum or the Exchange virtual server?
      - Which resource group is best for MS DTC?
    examples:
      holds:
        - {workload: {product: exchange-server, release: "2003"}, cluster: {service: mscs, msdtc: in-default-group}}
      fails:
        - {workload: {product: exchange-server, release: "2003"}, cluster: {service: mscs, msdtc: in-other-group}}
      unknown:
        - {workload: {product: exchange-server, release: "2003"}, cluster: {service: mscs}}
      not-applicable:
        - {workload: {product: other, release: "2003"}, cluster: {service: mscs, msdtc: in-default-group}}
        - {workload: {product: exchange-server, release: "2000"}, cluster: {service: mscs, msdtc: in-default-group}}
        - {workload: {product: exchange-server, release: "2003"}, cluster: {service: veritas-cluster-server, msdtc: in-default-group}}

  - id: exchange-2003-deployment.not-on-shared-drive
    kind: requirement
    says: The drive with the program files cannot be a shared drive of the cluster.
    section: Table 3, requirements for running Exchange Setup on a cluster server
    words: Installation drive cannot be the cluster shared drive
    requires: {every: {nodes: {nodes.workload_on_shared_drive: false}}}
    caps: not-supported
    failed: "Exchange's program files are on a shared cluster disk[: {nodes}]."
    fix: Install Exchange on a local drive, with the same letter on every node.
    why: The guide says "cannot".
    stance: not-allowed
    asked:
      - Exchange 2003 binaries on shared disk
      - Can I install Exchange onto the clustered SAN LUN?
      - "C: is nearly full, may the Exchsrvr folder go on a cluster disk?"
      - Does the installation directory have to be on local storage?
    examples:
      holds:
        - {workload: {product: exchange-server, release: "2003"}, cluster: {service: mscs}, nodes: [{workload_on_shared_drive: false}]}
      fails:
        - {workload: {product: exchange-server, release: "2003"}, cluster: {service: mscs}, nodes: [{workload_on_shared_drive: false}, {workload_on_shared_drive: true}]}
      unknown:
        - {workload: {product: exchange-server, release: "2003"}, cluster: {service: mscs}, nodes: [{workload_on_shared_drive: false}, {}]}
      not-applicable:
        - {workload: {product: other, release: "2003"}, cluster: {service: mscs}, nodes: [{workload_on_shared_drive: false}]}
        - {workload: {product: exchange-server, release: "2000"}, cluster: {service: mscs}, nodes: [{workload_on_shared_drive: false}]}
        - {workload: {product: exchange-server, release: "2003"}, cluster: {service: veritas-cluster-server}, nodes: [{workload_on_shared_drive: false}]}

  - id: exchange-2003-deployment.same-drive
    kind: requirement
    says: The drive with the program files must be the same on all nodes.
    section: Table 3, requirements for running Exchange Setup on a cluster server
    words: Installation drive must be the same across all nodes
    requires: {same: nodes.workload_drive}
    caps: requirement-not-met
    failed: "Exchange is installed on different drive letters[: {nodes.workload_drive}]."
    fix: Install it on the same drive letter on every node.
    why: The document says "must" and gives no support level.
    asked:
      - Same Exchange install drive letter on every node
      - "Can Exchange 2003 be on C: on one node and D: on another?"
      - The new node has a different partition layout, does the install location matter?
      - Must the binaries be on matching drives across the cluster?
    examples:
      holds:
        - {workload: {product: exchange-server, release: "2003"}, cluster: {service: mscs}, nodes: [{workload_drive: D}, {workload_drive: D}]}
      fails:
        - {workload: {product: exchange-server, release: "2003"}, cluster: {service: mscs}, nodes: [{workload_drive: D}, {workload_drive: E}]}
      unknown:
        - {workload: {product: exchange-server, release: "2003"}, cluster: {service: mscs}, nodes: [{workload_drive: D}, {}]}
      not-applicable:
        - {workload: {product: other, release: "2003"}, cluster: {service: mscs}, nodes: [{workload_drive: D}, {workload_drive: D}]}
        - {workload: {product: exchange-server, release: "2000"}, cluster: {service: mscs}, nodes: [{workload_drive: D}, {workload_drive: D}]}
        - {workload: {product: exchange-server, release: "2003"}, cluster: {service: veritas-cluster-server}, nodes: [{workload_drive: D}, {workload_drive: D}]}

  - id: exchange-2003-deployment.name-is-no-proxy-domain
    kind: requirement
    says: The fully qualified domain name (FQDN) of a node cannot be the SMTP domain of a recipient policy.
    section: Table 3, requirements for running Exchange Setup on a cluster server
    words: cannot match the Simple Mail Transfer Protocol (SMTP) proxy domain
    requires: {every: {nodes: {nodes.fqdn_is_proxy_domain: false}}}
    caps: not-supported
    failed: "The fully qualified domain name of a node is also the SMTP domain of a recipient policy[: {nodes}]."
    fix: Change the domain in the recipient policy.
    why: The guide says "cannot".
    stance: not-allowed
    asked:
      - Node FQDN equals SMTP proxy domain
      - Can an Exchange 2003 node's hostname match our email domain?
      - A recipient policy address uses the server's fully qualified name, is that a problem?
      - May a cluster server's DNS name be an address suffix for mail?
    examples:
      holds:
        - {workload: {product: exchange-server, release: "2003"}, cluster: {service: mscs}, nodes: [{fqdn_is_proxy_domain: false}]}
      fails:
        - {workload: {product: exchange-server, release: "2003"}, cluster: {service: mscs}, nodes: [{fqdn_is_proxy_domain: false}, {fqdn_is_proxy_domain: true}]}
      unknown:
        - {workload: {product: exchange-server, release: "2003"}, cluster: {service: mscs}, nodes: [{fqdn_is_proxy_domain: false}, {}]}
      not-applicable:
        - {workload: {product: other, release: "2003"}, cluster: {service: mscs}, nodes: [{fqdn_is_proxy_domain: false}]}
        - {workload: {product: exchange-server, release: "2000"}, cluster: {service: mscs}, nodes: [{fqdn_is_proxy_domain: false}]}
        - {workload: {product: exchange-server, release: "2003"}, cluster: {service: veritas-cluster-server}, nodes: [{fqdn_is_proxy_domain: false}]}

  - id: exchange-2003-deployment.account-for-setup
    kind: duty
    party: customer
    modality: must
    act: run-setup-as-full-administrator
    says: must run Setup with an account that has the Exchange Full Administrator role for the organisation, or for the administrative group if the node is an Exchange Domain Server
    section: Table 3, requirements for running Exchange Setup on a cluster server
    words: Exchange Full Administrator role applied at the organization level
    asked:
      - Permissions to install Exchange 2003 on a cluster
      - Is local admin enough to run Exchange Setup on a node?
      - Setup says I lack rights, which role must be delegated?
      - Do I need Full Administrator at organization level or only on the admin group?
      - Which user account should install the cluster nodes?
