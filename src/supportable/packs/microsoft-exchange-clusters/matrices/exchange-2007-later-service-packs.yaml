# Exchange 2007 with SP2 or SP3 on clusters. The pages of the help are for SP1 to SP3 alike; of the Windows under a cluster they name 2008, and
# leave 2003 as KB 810986 has it for SP1: a service pack goes over the one before, and Windows is not changed under an installed Exchange 2007.
matrix: exchange-2007-help.later-service-packs
document: exchange-2007-help-scc-on-windows-2008
section: title and "Applies to"
words: Installing a Single Copy Cluster on Windows Server 2008
unlisted: fails
unlisted_why: The page is for Windows Server 2008, and KB 810986 calls its combinations for SP1 required. Windows Server 2008 R2 has its own rule.
columns: [workload.edition, nodes.os.release, nodes.os.edition]
rows:
  - {id: on-2003, workload.edition: enterprise, nodes.os.release: windows-server-2003, nodes.os.edition: [enterprise, datacenter]}
  - {id: on-2008, workload.edition: enterprise, nodes.os.release: windows-server-2008}
