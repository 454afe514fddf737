document: validation-tests-of-2008

applies: {all: [{cluster.service: mscs}, {not: {workload.product: [exchange-server, sql-server]}}, {some: {nodes: {nodes.os.release: windows-server-2008}}}]}

clauses:
  - id: validation-tests-of-2008.one-release
    kind: requirement
    says: If one node runs Windows Server 2008, all nodes run that release.
    section: Validate Operating System Versions
    words: all tested servers have the same operating system version
    requires: {same: nodes.os.release}
    caps: not-as-asked
    why: The page says what is tested, and not whether the test then fails or warns.
    failed: "The nodes run different releases: {nodes.os.release}."
    fix: Build a separate cluster with the newer release, and move the application.
    asked:
      - mix 2008 and 2008 R2 nodes
      - Can a 2008 R2 server join a Windows Server 2008 cluster?
      - Validation fails on operating system versions after adding a newer node to our 2008 cluster, why?
      - May W2K8 be clustered with 2003 or 2012 machines?
    examples:
      holds:
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008}}, {os: {release: windows-server-2008}}]}
      fails:
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008}}, {os: {release: windows-server-2003}}]}
      unknown:
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008}}, {}]}
      not-applicable:
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008-r2}}]}
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008}}]}
        - {workload: {product: sql-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008}}]}
        - {workload: {product: other}, cluster: {service: lifekeeper}, nodes: [{os: {release: windows-server-2008}}]}

  - id: validation-tests-of-2008.32-or-64-bit
    kind: requirement
    says: A Windows Server 2008 cluster has either 32-bit nodes only or 64-bit nodes only.
    section: Validate Same Processor Architecture
    words: all 32-bit systems or all 64-bit systems
    level_words: A failover cluster is supported only if
    requires: {any: [{every: {nodes: {nodes.os.architecture: x86}}}, {every: {nodes: {nodes.os.architecture: [x64, itanium]}}}]}
    caps: not-supported
    why: The page supports no other cluster.
    failed: 32-bit and 64-bit nodes are mixed in one cluster.
    fix: Use nodes of one architecture and put the others into their own cluster.
    asked:
      - x86 and x64 in 2008 cluster
      - Can a Windows Server 2008 cluster mix 32-bit and 64-bit servers?
      - The processor architecture validation test fails on our W2K8 nodes, why?
      - Must 2008 failover cluster members have the same bitness?
    examples:
      holds:
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008, architecture: x86}}, {os: {architecture: x86}}]}
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008, architecture: x64}}, {os: {release: windows-server-2003, architecture: itanium}}]}
      fails:
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008, architecture: x86}}, {os: {release: windows-server-2008, architecture: x64}}]}
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008, architecture: x86}}, {os: {release: windows-server-2008, architecture: itanium}}]}
      unknown:
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008}}]}
      not-applicable:
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008-r2}}]}
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008}}]}
        - {workload: {product: sql-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008}}]}
        - {workload: {product: other}, cluster: {service: lifekeeper}, nodes: [{os: {release: windows-server-2008}}]}
