document: exchange-health-checker

applies: {workload.product: exchange-server}

clauses:
  - id: exchange-health-checker.dotnet-subscription-edition-on-2019
    kind: requirement
    says: Subscription Edition on Windows Server 2019 uses .NET Framework 4.8, which the Exchange Health Checker recommends there.
    section: Invoke-AnalyzerOsInformation.ps1
    words: "[code: 4.8.1 from 2019 CU14 on, except on Windows Server 2019]"
    applies: {all: [{workload.release: subscription-edition}, {some: {nodes: {nodes.os.release: windows-server-2019}}}]}
    requires: {every: {nodes: {any: [{nodes.os.release: {is_not: windows-server-2019}}, {in_matrix: exchange-health-checker.dotnet}]}}}
    caps: not-supported
    failed: "{workload.release} on Windows Server 2019 does not support .NET Framework {nodes.dotnet}."
    fix: Install .NET Framework 4.8.
    why: The matrix of November 2025 says that versions outside its table are not supported, and supports this Windows release, but the copy that was read has no row for the combination. For 4.8.1 consult the live page, https://learn.microsoft.com/exchange/plan-and-deploy/supportability-matrix.
    asked:
      - Exchange SE .NET version on Server 2019
      - Is .NET 4.8 right for Exchange SE on Windows 2019?
      - HealthChecker complains about dotnet after our upgrade to SE on Server 2019, what does it expect?
      - Which framework does Subscription Edition need on a 2019 operating system?
    examples:
      holds:
        - {workload: {product: exchange-server, release: subscription-edition}, nodes: [{os: {release: windows-server-2019}, dotnet: "4.8"}]}
        - {workload: {product: exchange-server, release: subscription-edition}, nodes: [{os: {release: windows-server-2019}, dotnet: "4.8"}, {os: {release: windows-server-2022}, dotnet: "4.7.2"}]}
      fails:
        - {workload: {product: exchange-server, release: subscription-edition}, nodes: [{os: {release: windows-server-2019}, dotnet: "4.7.2"}]}
        - {workload: {product: exchange-server, release: subscription-edition}, nodes: [{os: {release: windows-server-2019}, dotnet: "4.8"}, {os: {release: windows-server-2019}, dotnet: "4.7.2"}]}
        - {workload: {product: exchange-server, release: subscription-edition}, nodes: [{os: {release: windows-server-2019}, dotnet: "4.5"}]}
        - {workload: {product: exchange-server, release: subscription-edition}, nodes: [{os: {release: windows-server-2019}, dotnet: "4.5.1"}]}
        - {workload: {product: exchange-server, release: subscription-edition}, nodes: [{os: {release: windows-server-2019}, dotnet: "4.5.2"}]}
        - {workload: {product: exchange-server, release: subscription-edition}, nodes: [{os: {release: windows-server-2019}, dotnet: "4.6"}]}
        - {workload: {product: exchange-server, release: subscription-edition}, nodes: [{os: {release: windows-server-2019}, dotnet: "4.6.1"}]}
        - {workload: {product: exchange-server, release: subscription-edition}, nodes: [{os: {release: windows-server-2019}, dotnet: "4.6.2"}]}
        - {workload: {product: exchange-server, release: subscription-edition}, nodes: [{os: {release: windows-server-2019}, dotnet: "4.7"}]}
        - {workload: {product: exchange-server, release: subscription-edition}, nodes: [{os: {release: windows-server-2019}, dotnet: "4.7.1"}]}
      unknown:
        - {workload: {release: subscription-edition}, nodes: [{os: {release: windows-server-2019}, dotnet: "4.8"}]}
        - {workload: {product: exchange-server, release: subscription-edition}, nodes: [{os: {release: windows-server-2019}, dotnet: "4.8.1"}]}
      not-applicable:
        - {workload: {product: exchange-server, release: "2007"}, nodes: [{os: {release: windows-server-2019}, dotnet: "4.8"}]}
        - {workload: {product: exchange-server, release: subscription-edition}, nodes: [{os: {release: windows-server-2022}, dotnet: "4.8"}]}

  - id: exchange-health-checker.dotnet-2019-cu13
    kind: requirement
    says: Exchange 2019 CU13 uses .NET Framework 4.8, which the Exchange Health Checker recommends for it.
    section: Invoke-AnalyzerOsInformation.ps1
    words: "[code: 4.8 up to 2019 CU13]"
    applies: {workload.release: "2019", workload.cumulative_update: 13}
    requires: {every: {nodes: {in_matrix: exchange-health-checker.dotnet}}}
    caps: requirement-not-met
    failed: ".NET Framework {nodes.dotnet} is older than the version for Exchange 2019 CU13[: {nodes}]."
    fix: Install .NET Framework 4.8.
    why: No revision of the matrix that was read lists CU13; those for CU12 and CU14 list nothing older than 4.8.
    asked:
      - Exchange 2019 CU13 .NET prerequisite
      - Does CU13 need .NET 4.8?
      - HealthChecker warns of an outdated framework on our CU13 server, which one should be there?
      - Can I keep an older dotnet with Exchange 2019 CU13?
    examples:
      holds:
        - {workload: {product: exchange-server, release: "2019", cumulative_update: 13}, nodes: [{dotnet: "4.8"}]}
      fails:
        - {workload: {product: exchange-server, release: "2019", cumulative_update: 13}, nodes: [{dotnet: "4.8"}, {dotnet: "4.5"}]}
        - {workload: {product: exchange-server, release: "2019", cumulative_update: 13}, nodes: [{dotnet: "4.8"}, {dotnet: "4.5.1"}]}
        - {workload: {product: exchange-server, release: "2019", cumulative_update: 13}, nodes: [{dotnet: "4.8"}, {dotnet: "4.5.2"}]}
        - {workload: {product: exchange-server, release: "2019", cumulative_update: 13}, nodes: [{dotnet: "4.8"}, {dotnet: "4.6"}]}
        - {workload: {product: exchange-server, release: "2019", cumulative_update: 13}, nodes: [{dotnet: "4.8"}, {dotnet: "4.6.1"}]}
        - {workload: {product: exchange-server, release: "2019", cumulative_update: 13}, nodes: [{dotnet: "4.8"}, {dotnet: "4.6.2"}]}
        - {workload: {product: exchange-server, release: "2019", cumulative_update: 13}, nodes: [{dotnet: "4.8"}, {dotnet: "4.7"}]}
        - {workload: {product: exchange-server, release: "2019", cumulative_update: 13}, nodes: [{dotnet: "4.8"}, {dotnet: "4.7.1"}]}
        - {workload: {product: exchange-server, release: "2019", cumulative_update: 13}, nodes: [{dotnet: "4.8"}, {dotnet: "4.7.2"}]}
      unknown:
        - {workload: {product: exchange-server, release: "2019", cumulative_update: 13}, nodes: [{dotnet: "4.8.1"}]}
      not-applicable:
        - {workload: {product: exchange-server, release: "2019", cumulative_update: 12}, nodes: [{dotnet: "4.8"}]}
        - {workload: {product: exchange-server, release: "2019", cumulative_update: 14}, nodes: [{dotnet: "4.8"}]}
        - {workload: {product: exchange-server, release: "2016", cumulative_update: 13}, nodes: [{dotnet: "4.8"}]}
        - {workload: {product: other, release: "2019", cumulative_update: 13}, nodes: [{dotnet: "4.8"}]}

  - id: exchange-health-checker.newer-dotnet
    kind: statement
    says: A .NET Framework version is not to be used until the supportability matrix lists it.
    section: Invoke-AnalyzerOsInformation.ps1
    words: the recommendation is to not use
    evaluated_by: [exchange-matrix.dotnet, exchange-matrix-2022.dotnet]
    applies: {workload.release: {at_least: "2013"}}
    stance: advice
    asked:
      - Latest .NET on Exchange
      - Can I install a brand-new .NET Framework on my Exchange server?
      - Windows Update offers a dotnet release missing from the supportability table, should I block it?
      - Do I have to wait for Exchange to validate a framework upgrade?
