# The table of KB 810986: one row a pair. A cell that the document leaves open is left out (`any`).
# The document prints two products more than once and spells them in several ways; the rows keep its pairs, not its spelling.
matrix: kb810986.versions
document: KB810986
section: table of versions
words: specific versions of Exchange Server and Windows software that are required
unlisted: fails
unlisted_why: The listed combinations are called required, so a combination that is not listed does not meet the requirement; the document does not call it unsupported.
columns: [workload.release, workload.edition, workload.service_pack, nodes.os.release, nodes.os.edition]
rows:
  - {id: 2007-on-2003-enterprise, sentences: [24a9e9f7365a1b96], workload.release: "2007", workload.edition: enterprise, workload.service_pack: 0, nodes.os.release: windows-server-2003, nodes.os.edition: enterprise}
  - {id: 2007-on-2003-datacenter, sentences: [214e5364e3a87465], workload.release: "2007", workload.edition: enterprise, workload.service_pack: 0, nodes.os.release: windows-server-2003, nodes.os.edition: datacenter}
  - {id: 2007-sp1-on-2003-enterprise, sentences: [2a5b35ce17734360], workload.release: "2007", workload.edition: enterprise, workload.service_pack: 1, nodes.os.release: windows-server-2003, nodes.os.edition: enterprise}
  - {id: 2007-sp1-on-2003-datacenter, sentences: [214e5364e3a87465-2], workload.release: "2007", workload.edition: enterprise, workload.service_pack: 1, nodes.os.release: windows-server-2003, nodes.os.edition: datacenter}
  - {id: 2007-sp1-on-2008, sentences: [771ccf5cb3bffb9f], workload.release: "2007", workload.edition: enterprise, workload.service_pack: 1, nodes.os.release: windows-server-2008}
  - {id: 2003-on-2003-enterprise, sentences: [b4c84ae223c5cb2f], workload.release: "2003", workload.edition: enterprise, nodes.os.release: windows-server-2003, nodes.os.edition: enterprise}
  - {id: 2003-on-2003-datacenter, sentences: [214e5364e3a87465-3], workload.release: "2003", workload.edition: enterprise, nodes.os.release: windows-server-2003, nodes.os.edition: datacenter}
  - {id: 2003-on-2000-advanced, sentences: [678cdc93293c4e85], workload.release: "2003", workload.edition: enterprise, nodes.os.release: windows-2000, nodes.os.edition: advanced-server}
  - {id: 2003-on-2000-datacenter, sentences: [3c682d60e321a3f3], workload.release: "2003", workload.edition: enterprise, nodes.os.release: windows-2000, nodes.os.edition: datacenter}
  - {id: 2000-on-2000-advanced, sentences: [d25a63efd1a4ab46], workload.release: "2000", workload.edition: enterprise, nodes.os.release: windows-2000, nodes.os.edition: advanced-server}
  - {id: 2000-on-2000-datacenter, sentences: [f159141a29e592d3], workload.release: "2000", workload.edition: enterprise, nodes.os.release: windows-2000, nodes.os.edition: datacenter}
  - {id: 5.5-sp3-on-2000-advanced, sentences: [cfb16d2c5fbf0ecc], workload.release: "5.5", workload.service_pack: {at_least: 3}, nodes.os.release: windows-2000, nodes.os.edition: advanced-server}
  - {id: 5.5-sp3-on-2000-datacenter, sentences: [f159141a29e592d3-2], workload.release: "5.5", workload.service_pack: {at_least: 3}, nodes.os.release: windows-2000, nodes.os.edition: datacenter}
  - {id: 5.5-sp3-on-nt-4.0, sentences: [16e4034897128ae1], workload.release: "5.5", workload.service_pack: {at_least: 3}, nodes.os.release: windows-nt-4.0}
