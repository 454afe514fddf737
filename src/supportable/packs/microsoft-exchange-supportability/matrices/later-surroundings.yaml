# The .NET Framework and the domain controllers that are listed only from a certain update on, until the day before that update came out.
# .NET Framework 4.8.1, Windows Server 2025, and 2022 for Exchange 2016 are from the revision of November 2025.
matrix: exchange-matrix-2022.later-surroundings
document: exchange-supportability-matrix-2022
section: Supported Active Directory environments; Microsoft .NET Framework
words: "[column headings: the first update with which each is supported]"
unlisted: fails
unlisted_why: Anything that no row lists is left to the other tables.
after_until: lapses
columns: [workload.release, nodes.dotnet, directory.newest_server_release]
rows:
  - {id: 2016-directory-2019, workload.release: "2016", directory.newest_server_release: windows-server-2019, until: "2019-02-11"}
  - {id: directory-2022, workload.release: ["2016", "2019"], directory.newest_server_release: windows-server-2022, until: "2022-04-19"}
  - {id: 2019-directory-2025, workload.release: "2019", directory.newest_server_release: windows-server-2025, until: "2025-02-09"}
  - {id: dotnet-4.8, workload.release: ["2013", "2016", "2019"], nodes.dotnet: "4.8", until: "2019-06-17"}
  - {id: 2019-dotnet-4.8.1, workload.release: "2019", nodes.dotnet: "4.8.1", until: "2024-02-12"}
