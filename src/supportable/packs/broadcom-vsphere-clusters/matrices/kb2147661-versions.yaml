# Windows Server 2019 has two minimums, 6.5 Update 3 and 6.7 Update 3; Update 3 is the only update of 6.5 that the table names.
matrix: kb2147661.versions
document: KB2147661
section: Table 1
words: Windows Server Version, Minimum vSphere version
unlisted: fails
unlisted_why: The table was read in full; it shows the versions that are supported and were qualified.
columns: [nodes.os.release, nodes.hypervisor_version]
rows:
  - {id: "2019", nodes.os.release: windows-server-2019, nodes.hypervisor_version: {at_least: "6.7.3"}}
  - {id: "2019-on-6.5", nodes.os.release: windows-server-2019, nodes.hypervisor_version: ["6.5.3"]}
  - {id: "2016", nodes.os.release: windows-server-2016, nodes.hypervisor_version: {at_least: "6.0"}}
  - {id: "2012", nodes.os.release: [windows-server-2012, windows-server-2012-r2], nodes.hypervisor_version: {at_least: "6.0"}}
  - {id: "2008-r2", nodes.os.release: windows-server-2008-r2, nodes.hypervisor_version: {at_least: "6.0"}}
