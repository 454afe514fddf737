# Subscription Edition on Windows Server 2019: the matrix of November 2025 supports this Windows, but the copy of its table of .NET Framework
# that was read has no row for it. What stands nowhere in that table is not supported; 4.8 is what the issuer's tool recommends.
matrix: exchange-health-checker.dotnet
document: exchange-health-checker
section: Invoke-AnalyzerOsInformation.ps1
words: "[code: 4.8.1 from 2019 CU14 on, except on Windows Server 2019]"
unlisted: unknown
unlisted_why: The tool only makes recommendations; consult the live supportability matrix for 4.8.1.
columns: [nodes.dotnet]
rows:
  - {id: recommended, nodes.dotnet: "4.8"}
  - {id: nowhere-in-the-table, nodes.dotnet: ["4.5", "4.5.1", "4.5.2", "4.6", "4.6.1", "4.6.2", "4.7", "4.7.1", "4.7.2"], listed: false}
