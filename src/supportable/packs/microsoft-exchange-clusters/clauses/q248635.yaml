document: Q248635

applies:
  all:
    - {workload.product: exchange-server, workload.release: "5.5", cluster.service: mscs}
    - {some: {nodes: {nodes.os.release: windows-nt-4.0}}}

clauses:
  - id: q248635.later-than-nt-service-pack-3
    kind: requirement
    says: With Exchange 5.5, every Windows NT node needs a Windows NT service pack later than SP3.
    section: Summary
    words: You must apply a Windows NT service pack that is later than
    requires: {every: {nodes: {any: [{nodes.os.release: {is_not: windows-nt-4.0}}, {nodes.os.service_pack: {above: 3}}]}}}
    caps: requirement-not-met
    failed: "A node has Windows NT SP3 or earlier[: {nodes}]."
    fix: Install a later Windows NT service pack on every node.
    why: The document says "must", because Exchange needs a later fix to work properly, and gives no support level.
    asked:
      - NT service pack for an Exchange 5.5 cluster
      - Is NT4 SP3 enough for clustered Exchange 5.5?
      - Our nodes are still on SP3, must we apply SP4 or later?
      - What minimum Windows NT patch level does a 5.5 cluster need?
    examples:
      holds:
        - {workload: {product: exchange-server, release: "5.5"}, cluster: {service: mscs}, nodes: [{os: {release: windows-nt-4.0, service_pack: 4}}]}
        - {workload: {product: exchange-server, release: "5.5"}, cluster: {service: mscs}, nodes: [{os: {release: windows-nt-4.0, service_pack: 6}}, {os: {release: windows-2000, service_pack: 2}}]}
      fails:
        - {workload: {product: exchange-server, release: "5.5"}, cluster: {service: mscs}, nodes: [{os: {release: windows-nt-4.0, service_pack: 3}}]}
        - {workload: {product: exchange-server, release: "5.5"}, cluster: {service: mscs}, nodes: [{os: {release: windows-nt-4.0, service_pack: 4}}, {os: {release: windows-nt-4.0, service_pack: 3}}]}
      unknown:
        - {workload: {product: exchange-server, release: "5.5"}, cluster: {service: mscs}, nodes: [{os: {release: windows-nt-4.0}}]}
      not-applicable:
        - {workload: {product: other, release: "5.5"}, cluster: {service: mscs}, nodes: [{os: {release: windows-nt-4.0, service_pack: 4}}]}
        - {workload: {product: exchange-server, release: "2000"}, cluster: {service: mscs}, nodes: [{os: {release: windows-nt-4.0, service_pack: 4}}]}
        - {workload: {product: exchange-server, release: "5.5"}, cluster: {service: veritas-cluster-server}, nodes: [{os: {release: windows-nt-4.0, service_pack: 4}}]}
        - {workload: {product: exchange-server, release: "5.5"}, cluster: {service: mscs}, nodes: [{os: {release: windows-2000, service_pack: 4}}]}

  - id: q248635.order-of-installation
    kind: duty
    party: customer
    modality: should
    act: install-in-order
    says: installs in this order - Windows NT with SP3 and Cluster Server on both nodes, the current Windows NT service pack, Exchange on the first node and "Update Node" on the second, then the Exchange service pack the same way
    section: Summary
    words: Following is the recommended order of installation
    asked:
      - Exchange 5.5 cluster install sequence
      - Do I install MSCS before the latest NT service pack?
      - We are rebuilding an NT4 mail cluster, what are the steps in order?
      - When do I run Update Node on the second server?
      - At which point does the Exchange 5.5 service pack go on each node?
