matrix: windows-guests-on-hyper-v.hosts-of-guests
document: windows-guests-on-hyper-v
section: Supported Windows Server guest operating systems, Host operating systems
words: "[the hosts of each guest]"
unlisted: unknown
unlisted_why: The page identifies hosts by the year of their Windows Server release; any other version number is inconclusive.
columns: [nodes.os.release, nodes.hypervisor_version]
rows:
  - {id: new-hosts, nodes.hypervisor_version: ["2019", "2022", "2025"]}
  - {id: 2025-on-2019, nodes.os.release: windows-server-2025, nodes.hypervisor_version: "2019", listed: false}
  - {id: old-hosts, nodes.hypervisor_version: ["2008", "2008 R2", "2012", "2012 R2", "2016"], listed: false}
