document: azure-local-comparison

clauses:
  - id: azure-local-comparison.workloads-in-guests
    kind: requirement
    says: On Azure Local, all workloads run in virtual machines or containers, not directly on the hosts.
    section: When to use Azure Local
    words: run all of your workloads inside virtual machines or containers
    applies: {some: {nodes: {nodes.os.release: azure-local}}}
    requires: {workload.product: [hyper-v, other]}
    caps: not-as-asked
    why: The page says so, because clients are not licensed to connect to the machines. The level is limited, because Microsoft does not say "unsupported".
    failed: An application runs directly on the Azure Local machines.
    fix: Run it in virtual machines.
    asked:
      - bare metal apps on Azure Local hosts
      - Can I install SQL Server directly on Azure Stack HCI nodes?
      - We want the HCI hosts to serve file shares too, is that allowed?
      - May server roles run in the parent partition of Azure Local?
    examples:
      holds:
        - {workload: {product: hyper-v}, nodes: [{os: {release: azure-local}}]}
        - {workload: {product: other}, nodes: [{os: {release: azure-local}}, {os: {release: windows-server-2025}}]}
      fails:
        - {workload: {product: file-server}, nodes: [{os: {release: azure-local}}]}
      unknown:
        - {cluster: {service: mscs}, nodes: [{os: {release: azure-local}}]}
      not-applicable:
        - {workload: {product: file-server}, nodes: [{os: {release: windows-server-2025}}]}

  - id: azure-local-comparison.single-machine
    kind: statement
    says: Windows Server 2025 supports Storage Spaces Direct on a single server; 2022 does not.
    section: Compare technical features
    words: Storage Spaces Direct on a single machine
    applies: {all: [{cluster.service: mscs, cluster.storage_spaces_direct: true}, {count: {nodes: {at_most: 1}}}, {some: {nodes: {nodes.os.release: {at_least: windows-server-2025}}}}]}
    asked:
      - single node S2D on Windows Server
      - Can Windows Server 2022 run Storage Spaces Direct on one server?
      - Our branch has just one box, does Server 2025 allow an S2D cluster there?
      - Which Windows version offers one-node hyperconverged storage?

  - id: azure-local-comparison.features
    kind: statement
    says: Azure Local and Windows Server 2025 have thin provisioning in Storage Spaces Direct, and Network ATC; Windows Server 2022 has neither.
    section: Compare technical features
    words: Storage Spaces Direct thin provisioning
    applies: {all: [{cluster.service: mscs}, {not: {workload.product: exchange-server}}, {some: {nodes: {any: [{nodes.os.release: {at_least: windows-server-2016}}, {nodes.os.release: azure-local}]}}}]}
    asked:
      - S2D thin provisioning availability
      - Is Network ATC included in Windows Server 2022?
      - Add-NetIntent is missing on our 2022 hosts, which release has it?
      - Can I create thinly provisioned volumes on Azure Stack HCI or Server 2025?

  - id: azure-local-comparison.one-site
    kind: requirement
    says: An Azure Local system is not stretched over two sites.
    section: Compare technical features
    words: Functionality only available in Azure Local 22H2
    applies: {some: {nodes: {nodes.os.release: azure-local}}}
    effective: {from: "2026-05-01"}
    requires: {cluster.geographically_dispersed: false}
    caps: not-supported
    why: The table says no. Stretched 22H2 clusters could be upgraded to 23H2, whose support ended at the end of April 2026.
    failed: Azure Local no longer supports stretched clusters.
    fix: Build a system in each site and replicate between them, or a rack aware cluster in two rooms at most 1 ms apart.
    asked:
      - Azure Local multi-site cluster
      - Can one Azure Local instance span two datacenters?
      - We want automatic failover to a DR location with Azure Stack HCI, is that possible?
      - Is a metro or geo cluster supported on Azure Local?
    examples:
      holds:
        - {as_of: "2026-05-01", cluster: {service: mscs, geographically_dispersed: false}, nodes: [{os: {release: azure-local}}, {os: {release: windows-server-2025}}]}
      fails:
        - {as_of: "2026-05-01", cluster: {service: mscs, geographically_dispersed: true}, nodes: [{os: {release: azure-local}}, {os: {release: windows-server-2025}}]}
      unknown:
        - {as_of: "2026-05-01", cluster: {service: mscs}, nodes: [{os: {release: azure-local}}, {os: {release: windows-server-2025}}]}
      not-applicable:
        - {as_of: "2026-05-01", cluster: {service: mscs, geographically_dispersed: true}, nodes: [{os: {release: windows-server-2025}}, {os: {release: windows-server-2025}}]}
