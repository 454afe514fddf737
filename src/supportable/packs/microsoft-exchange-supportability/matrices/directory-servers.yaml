# Which releases of Windows the Active Directory servers may run, by the revision of November 2025: ranges without a gap.
matrix: exchange-matrix.directory-servers
document: exchange-supportability-matrix
section: Supported Active Directory environments
words: lists the supported Active Directory environments for Exchange Server
unlisted: fails
unlisted_why: The table lists the supported environments; the previous revision marks the rest "Not supported".
columns: [workload.release, directory.oldest_server_release, directory.newest_server_release]
rows:
  - {id: 2019-and-subscription-edition, workload.release: ["2019", subscription-edition], directory.oldest_server_release: {at_least: windows-server-2012-r2}, directory.newest_server_release: [windows-server-2012-r2, windows-server-2016, windows-server-2019, windows-server-2022, windows-server-2025]}
  - {id: "2016", workload.release: "2016", directory.oldest_server_release: {at_least: windows-server-2012}, directory.newest_server_release: [windows-server-2012, windows-server-2012-r2, windows-server-2016, windows-server-2019, windows-server-2022]}
