document: bb676571

# "Applies to" names Exchange 2007 SP1.
applies: {workload.product: exchange-server, workload.release: "2007", workload.service_pack: {at_least: 1}, cluster.service: mscs}

clauses:
  - id: bb676571.no-disk-only-quorum
    kind: recommendation
    says: On Windows Server 2008, a disk-only quorum is supported but not recommended.
    section: Failover cluster features supported by Exchange 2007 SP1
    words: Supported, but not recommended on Windows
    applies: {some: {nodes: {nodes.os.release: windows-server-2008}}}
    requires: {cluster.quorum: {is_not: disk-only}}
    asked:
      - No Majority Disk Only quorum with Exchange 2007
      - Is a disk-only quorum OK on Windows 2008?
      - "We always used a Q: drive as the sole quorum, should we keep that?"
      - Is the legacy shared quorum disk model still advisable?
    examples:
      holds:
        - {workload: {product: exchange-server, release: "2007", service_pack: 1}, cluster: {service: mscs, quorum: node-majority}, nodes: [{os: {release: windows-server-2008}}]}
        - {workload: {product: exchange-server, release: "2007", service_pack: 2}, cluster: {service: mscs, quorum: node-majority}, nodes: [{os: {release: windows-server-2008}}]}
        - {workload: {product: exchange-server, release: "2007", service_pack: 1}, cluster: {service: mscs, quorum: node-majority}, nodes: [{os: {release: windows-server-2008}}, {os: {release: windows-server-2003-r2}}]}
      fails:
        - {workload: {product: exchange-server, release: "2007", service_pack: 1}, cluster: {service: mscs, quorum: disk-only}, nodes: [{os: {release: windows-server-2008}}]}
      unknown:
        - {workload: {product: exchange-server, release: "2007", service_pack: 1}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008}}]}
      not-applicable:
        - {workload: {product: other, release: "2007", service_pack: 1}, cluster: {service: mscs, quorum: node-majority}, nodes: [{os: {release: windows-server-2008}}]}
        - {workload: {product: exchange-server, release: "2003", service_pack: 1}, cluster: {service: mscs, quorum: node-majority}, nodes: [{os: {release: windows-server-2008}}]}
        - {workload: {product: exchange-server, release: "2007", service_pack: 0}, cluster: {service: mscs, quorum: node-majority}, nodes: [{os: {release: windows-server-2008}}]}
        - {workload: {product: exchange-server, release: "2007", service_pack: 1}, cluster: {service: veritas-cluster-server, quorum: node-majority}, nodes: [{os: {release: windows-server-2008}}]}
        - {workload: {product: exchange-server, release: "2007", service_pack: 1}, cluster: {service: mscs, quorum: node-majority}, nodes: [{os: {release: windows-server-2003-r2}}]}

  - id: bb676571.features-on-windows-2008
    kind: statement
    says: With SP1 and Windows Server 2008 a cluster may span subnets, use DHCP and IPv6, and have a disk or a file share as witness.
    section: opening
    words: Multiple subnet failover clusters
    applies: {some: {nodes: {nodes.os.release: windows-server-2008}}}
    stance: allowed
    asked:
      - Exchange 2007 SP1 cluster IPv6 and DHCP
      - Can a clustered mailbox server use dynamically assigned IP addresses?
      - What new clustering features do we gain by moving Exchange 2007 to Windows 2008?
      - Are multi-subnet clusters and an FSW possible with SP1?

  - id: bb676571.sites-on-windows-2008
    kind: statement
    says: With SP1 and Windows Server 2008 the nodes may be in subnets at different sites.
    section: opening
    words: Multiple subnet failover clusters
    applies: {cluster.geographically_dispersed: true, some: {nodes: {nodes.os.release: windows-server-2008}}}
    stance: allowed
    asked:
      - Exchange 2007 multi-site cluster with routed subnets
      - Do I still need a stretched VLAN for CCR on Windows 2008?
      - Our DR datacenter has another IP range, can the second node go there?
      - Can geographically dispersed Exchange nodes sit on different networks?

  - id: bb676571.witnesses-on-windows-2008
    kind: statement
    says: On Windows Server 2008, both witness types are supported; a disk is recommended for a single copy cluster, a file share for CCR.
    section: Failover cluster features supported by Exchange 2007 SP1
    words: Supported, and recommended for single copy clusters (SCCs)
    applies: {cluster.witness.kind: [disk, file-share], some: {nodes: {nodes.os.release: windows-server-2008}}}
    stance: advice
    asked:
      - Witness type for SCC vs CCR
      - Are both FSW and quorum disk supported with Exchange 2007?
      - We are building on Windows 2008, do we choose a witness disk or share?
      - Which quorum model suits which kind of Exchange cluster?
