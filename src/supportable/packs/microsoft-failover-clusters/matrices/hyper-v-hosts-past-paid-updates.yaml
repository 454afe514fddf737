matrix: windows-guests-on-hyper-v.hosts-with-updates
document: windows-guests-on-hyper-v
section: How Microsoft provides support for guest operating systems
words: all operating systems (guest and host) must be up-to-date
unlisted: unknown
unlisted_why: The Hyper-V version is the year of the Windows Server release on the host; any other version number is inconclusive.
columns: [nodes.hypervisor_version]
rows:
  - {id: with-updates, nodes.hypervisor_version: ["2016", "2019", "2022", "2025"]}
  - {id: without-updates, nodes.hypervisor_version: ["2008", "2008 R2", "2012", "2012 R2"], listed: false}
