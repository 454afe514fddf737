# The Active Directory servers of Exchange 2000 to 2007. The table asks for SP4 of Windows 2000 and SP1 of
# Windows Server 2003, which no field records here. The cell of 2007 SP1 on 2008 R2 has a footnote that the copy lacks, and is left out.
matrix: exchange-matrix-2009.directory-servers
document: exchange-supportability-matrix-2009
section: Operating System Environment
words: "[a cross for each supported pair]"
unlisted: fails
unlisted_why: Only a statement uses this table; anything unlisted is not covered, because later revisions were not found.
columns: [workload.release, workload.service_pack, directory.oldest_server_release, directory.newest_server_release]
rows:
  - {id: 2007-sp2, workload.release: "2007", workload.service_pack: 2, directory.oldest_server_release: [windows-server-2003, windows-server-2008, windows-server-2008-r2], directory.newest_server_release: [windows-server-2003, windows-server-2008, windows-server-2008-r2]}
  - {id: 2007-rtm-and-sp1, workload.release: "2007", workload.service_pack: [0, 1], directory.oldest_server_release: [windows-server-2003, windows-server-2008], directory.newest_server_release: [windows-server-2003, windows-server-2008]}
  - {id: 2003-sp2, workload.release: "2003", workload.service_pack: 2, directory.oldest_server_release: [windows-2000, windows-server-2003, windows-server-2008], directory.newest_server_release: [windows-2000, windows-server-2003, windows-server-2008]}
  - {id: 2000-sp3, workload.release: "2000", workload.service_pack: 3, directory.oldest_server_release: [windows-2000, windows-server-2003], directory.newest_server_release: [windows-2000, windows-server-2003]}
