# On which Windows each release runs; a column of the document is a row here. The document writes the service packs of Windows out.
matrix: exchange-matrix-2022.windows
document: exchange-supportability-matrix-2022
section: Supported operating system platforms
words: that aren't listed in the tables below are not supported
unlisted: fails
unlisted_why: The page says this about every release of Windows that is not listed, and the cells of the others say "Not supported".
columns: [workload.release, workload.cumulative_update, nodes.os.release, nodes.os.service_pack]
rows:
  - {id: "2019", workload.release: "2019", nodes.os.release: windows-server-2019}
  - {id: 2019-cu12-and-later, workload.release: "2019", workload.cumulative_update: {at_least: 12}, nodes.os.release: windows-server-2022}
  - {id: "2016", workload.release: "2016", nodes.os.release: [windows-server-2012, windows-server-2012-r2]}
  - {id: 2016-cu3-and-later, workload.release: "2016", workload.cumulative_update: {at_least: 3}, nodes.os.release: windows-server-2016}
  - {id: 2013-and-2010, workload.release: ["2010", "2013"], nodes.os.release: [windows-server-2012, windows-server-2012-r2]}
  - {id: 2013-and-2010-on-2008-r2, workload.release: ["2010", "2013"], nodes.os.release: windows-server-2008-r2, nodes.os.service_pack: 1}
  - {id: 2010-on-2008, workload.release: "2010", nodes.os.release: windows-server-2008, nodes.os.service_pack: 2}
