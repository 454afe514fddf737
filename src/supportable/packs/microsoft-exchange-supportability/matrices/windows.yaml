# On which Windows each release runs, by the revision of November 2025.
matrix: exchange-matrix.windows
document: exchange-supportability-matrix
section: Supported operating systems
words: lists the supported operating systems for Exchange Server
unlisted: fails
unlisted_why: The table lists the supported operating systems; the previous revision says that unlisted releases are not supported.
columns: [workload.release, nodes.os.release, nodes.os.edition]
rows:
  - {id: 2019-and-subscription-edition, workload.release: ["2019", subscription-edition], nodes.os.release: [windows-server-2019, windows-server-2022, windows-server-2025], nodes.os.edition: [standard, datacenter]}
  - {id: "2016", workload.release: "2016", nodes.os.release: [windows-server-2012, windows-server-2012-r2, windows-server-2016], nodes.os.edition: [standard, datacenter]}
