document: exchange-2007-help-scc-on-windows-2008

# "Applies to" names Exchange 2007 SP1 to SP3.
applies: {workload.product: exchange-server, workload.release: "2007", workload.service_pack: {at_least: 1}}

clauses:
  - id: exchange-2007-help.not-on-windows-2008-r2
    kind: requirement
    says: Exchange 2007 is not supported on Windows Server 2008 R2; for SP3 this is disputed.
    section: note at the beginning
    words: not supported on computers that are running Microsoft Windows Server 2008 R2
    applies: {any: [{cluster.service: mscs}, {some: {nodes: {nodes.os.release: windows-server-2008-r2}}}]}
    requires: {every: {nodes: {any: [{nodes.os.release: {is_not: windows-server-2008-r2}}, {in_matrix: exchange-2007-help.service-packs-on-windows-2008-r2}]}}}
    caps: not-supported
    failed: "{workload.release} is not supported on Windows Server 2008 R2[ ({nodes})]."
    fix: Set up nodes with Windows Server 2008, or move to a later release of Exchange.
    why: The document uses these words without qualification. A later troubleshooter (KB 2173280) is intended for Exchange 2007 SP3 on Windows Server 2008 R2, so for SP3 the answer is undecided.
    stance: information
    asked:
      - Exchange 2007 on Server 2008 R2
      - Is Exchange 2007 SP3 supported on 2008 R2?
      - Our new cluster nodes came with Win2k8 R2, can we install Exchange 2007 SP2?
      - Why do sources disagree about E2K7 compatibility with R2?
    examples:
      holds:
        - {workload: {product: exchange-server, release: "2007", service_pack: 1}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008}}]}
      fails:
        - {workload: {product: exchange-server, release: "2007", service_pack: 2}, cluster: {service: none}, nodes: [{os: {release: windows-server-2008-r2}}]}
        - {workload: {product: exchange-server, release: "2007", service_pack: 2}, cluster: {service: veritas-cluster-server}, nodes: [{os: {release: windows-server-2008}}, {os: {release: windows-server-2008-r2}}]}
        - {workload: {product: exchange-server, release: "2007", service_pack: 1}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008}}, {os: {release: windows-server-2008-r2}}]}
        - {workload: {product: exchange-server, release: "2007", service_pack: 2}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008-r2}}]}
      unknown:
        - {workload: {product: exchange-server, release: "2007", service_pack: 3}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008-r2}}]}
        - {workload: {product: exchange-server, release: "2007", service_pack: 1}, cluster: {service: mscs}, nodes: [{}]}
      not-applicable:
        - {workload: {product: other, release: "2007", service_pack: 1}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008}}]}
        - {workload: {product: exchange-server, release: "2003", service_pack: 1}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008}}]}
        - {workload: {product: exchange-server, release: "2007", service_pack: 0}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008}}]}
        - {workload: {product: exchange-server, release: "2007", service_pack: 1}, cluster: {service: veritas-cluster-server}, nodes: [{os: {release: windows-server-2008}}]}

  - id: exchange-2007-help.disk-witness-for-single-copy-cluster
    kind: recommendation
    says: For a single copy cluster on Windows Server 2008, node majority with a disk witness is recommended; a file share witness is supported.
    section: Storage Formation and Configuration
    words: we recommend that you use a Node Majority with Disk Witness
    applies:
      all:
        - {workload.topology: single-copy-cluster, cluster.service: mscs}
        - {some: {nodes: {nodes.os.release: windows-server-2008}}}
    requires: {cluster.quorum: node-and-disk-majority}
    asked:
      - Best quorum for Exchange 2007 SCC
      - Can a single copy cluster use an FSW?
      - We have no spare LUN for the SCC quorum on Windows 2008, will a share do?
      - Should I pick Node and Disk Majority for a shared storage mailbox cluster?
    examples:
      holds:
        - {workload: {product: exchange-server, release: "2007", service_pack: 1, topology: single-copy-cluster}, cluster: {service: mscs, quorum: node-and-disk-majority}, nodes: [{os: {release: windows-server-2008}}]}
        - {workload: {product: exchange-server, release: "2007", service_pack: 2, topology: single-copy-cluster}, cluster: {service: mscs, quorum: node-and-disk-majority}, nodes: [{os: {release: windows-server-2008}}]}
        - {workload: {product: exchange-server, release: "2007", service_pack: 1, topology: single-copy-cluster}, cluster: {service: mscs, quorum: node-and-disk-majority}, nodes: [{os: {release: windows-server-2008}}, {os: {release: windows-server-2003-r2}}]}
      fails:
        - {workload: {product: exchange-server, release: "2007", service_pack: 1, topology: single-copy-cluster}, cluster: {service: mscs, quorum: node-and-file-share-majority}, nodes: [{os: {release: windows-server-2008}}]}
      unknown:
        - {workload: {product: exchange-server, release: "2007", service_pack: 1, topology: single-copy-cluster}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008}}]}
      not-applicable:
        - {workload: {product: other, release: "2007", service_pack: 1, topology: single-copy-cluster}, cluster: {service: mscs, quorum: node-and-disk-majority}, nodes: [{os: {release: windows-server-2008}}]}
        - {workload: {product: exchange-server, release: "2003", service_pack: 1, topology: single-copy-cluster}, cluster: {service: mscs, quorum: node-and-disk-majority}, nodes: [{os: {release: windows-server-2008}}]}
        - {workload: {product: exchange-server, release: "2007", service_pack: 0, topology: single-copy-cluster}, cluster: {service: mscs, quorum: node-and-disk-majority}, nodes: [{os: {release: windows-server-2008}}]}
        - {workload: {product: exchange-server, release: "2007", service_pack: 1, topology: single-copy-cluster}, cluster: {service: veritas-cluster-server, quorum: node-and-disk-majority}, nodes: [{os: {release: windows-server-2008}}]}
        - {workload: {product: exchange-server, release: "2007", service_pack: 1, topology: cluster-continuous-replication}, cluster: {service: mscs, quorum: node-and-disk-majority}, nodes: [{os: {release: windows-server-2008}}]}
        - {workload: {product: exchange-server, release: "2007", service_pack: 1, topology: single-copy-cluster}, cluster: {service: mscs, quorum: node-and-disk-majority}, nodes: [{os: {release: windows-server-2003-r2}}]}
