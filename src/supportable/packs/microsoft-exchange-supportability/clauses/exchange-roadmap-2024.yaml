document: exchange-roadmap-2024

applies: {workload.product: exchange-server}

clauses:
  - id: exchange-roadmap.windows-2025-from-cu15
    kind: requirement
    says: Exchange 2019 supports Windows Server 2025 starting with CU15.
    section: Exchange Server Subscription Edition
    words: Exchange 2019 CU15, which adds support for Windows Server 2025
    applies: {all: [{workload.release: "2019"}, {some: {nodes: {nodes.os.release: windows-server-2025}}}]}
    requires: {workload.cumulative_update: {at_least: 15}}
    caps: not-supported
    failed: "{workload.release} does not have CU15, which it needs on Windows Server 2025."
    fix: Install CU15 or move to Exchange Server SE.
    why: CU15 introduces the support.
    yields_to:
      - clause: exchange-2019-cu15.windows-2025
        rule: supersedes
        why: The announcement of February 2025 adds Windows Server 2025 for CU14 and CU15.
      - clause: exchange-matrix.dotnet
        rule: later-document
        why: The matrix of November 2025 lists CU14 with Windows Server 2025 in its .NET Framework table.
    stance: allowed
    asked:
      - Exchange 2019 on Server 2025
      - Can I install Exchange 2019 CU14 on Windows Server 2025?
      - We are building new mailbox servers on Windows 2025, which cumulative update do we need?
      - What is the minimum Exchange build for the 2025 operating system?
    examples:
      holds:
        - {workload: {product: exchange-server, release: "2019", cumulative_update: 15}, nodes: [{os: {release: windows-server-2025}}]}
        - {workload: {product: exchange-server, release: "2019", cumulative_update: 16}, nodes: [{os: {release: windows-server-2025}}]}
        - {workload: {product: exchange-server, release: "2019", cumulative_update: 15}, nodes: [{os: {release: windows-server-2025}}, {os: {release: windows-server-2022}}]}
      fails:
        - {workload: {product: exchange-server, release: "2019", cumulative_update: 14}, nodes: [{os: {release: windows-server-2025}}]}
      unknown:
        - {workload: {release: "2019", cumulative_update: 15}, nodes: [{os: {release: windows-server-2025}}]}
      not-applicable:
        - {workload: {product: exchange-server, release: "2016", cumulative_update: 15}, nodes: [{os: {release: windows-server-2025}}]}
        - {workload: {product: exchange-server, release: "2019", cumulative_update: 15}, nodes: [{os: {release: windows-server-2022}}]}

  - id: exchange-roadmap.forest-level-of-subscription-edition
    kind: statement
    says: Subscription Edition still works with forest functional level Windows Server 2012 R2 and needs no Active Directory changes beyond those for 2019.
    section: Exchange Server Subscription Edition
    words: continue to support the Windows Server 2012 R2 forest functional level
    applies: {workload.release: subscription-edition}
    asked:
      - Exchange SE forest functional level
      - Does Exchange SE need a schema update beyond 2019?
      - Our FFL is still 2012 R2, must we raise it before Subscription Edition?
      - What AD preparation is new when going from Exchange 2019 to SE?
