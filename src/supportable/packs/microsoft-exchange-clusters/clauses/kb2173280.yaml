document: KB2173280

applies:
  all:
    - {workload.product: exchange-server, workload.release: "2007", workload.service_pack: {at_least: 3}, cluster.service: {present: true}}
    - {some: {nodes: {nodes.os.release: windows-server-2008-r2}}}

clauses:
  - id: kb2173280.made-for-2007-sp3-on-2008-r2
    kind: statement
    says: A troubleshooter exists for Exchange 2007 SP3 on Windows Server 2008 R2; the article describes the tool, not a policy.
    section: opening
    words: was designed to run under Windows 7 / Windows Server 2008 R2
    asked:
      - Exchange 2007 SP3 troubleshooter for 2008 R2
      - Does the R2 troubleshooter prove that Exchange 2007 SP3 is supported there?
      - I found a Microsoft diagnostic tool for SP3 on 2008 R2, what does that imply?
      - Is a diagnostics KB an official support statement?
