document: exchange-and-windows-server-2008-part-2

applies:
  all:
    - {workload.product: exchange-server, workload.release: {at_most: "2007"}}
    - {some: {nodes: {nodes.os.release: windows-server-2008}}}

clauses:
  - id: exchange-and-windows-server-2008.service-pack-1
    kind: requirement
    says: Among the releases up to Exchange 2007, only Exchange 2007 SP1 is supported on Windows Server 2008.
    section: opening
    words: SP1 is the only version of Exchange Server that is supported
    requires: {workload.release: "2007", workload.service_pack: {at_least: 1}}
    caps: not-supported
    failed: This version of Exchange is not supported on Windows Server 2008.
    fix: Install Exchange 2007 with Service Pack 1 or later on servers with a clean installation of Windows Server 2008.
    why: The post adds that no other version is supported there. It refers to every server, clustered or not.
    asked:
      - Exchange 2003 on Windows Server 2008
      - Can Exchange 2007 RTM be installed on Windows 2008?
      - Setup of our older Exchange is blocked on Win2k8, which version do we need?
      - Is SP1 mandatory for Exchange 2007 on Server 2008?
    examples:
      holds:
        - {workload: {product: exchange-server, release: "2007", service_pack: 1}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008}}]}
        - {workload: {product: exchange-server, release: "2007", service_pack: 2}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008}}]}
        - {workload: {product: exchange-server, release: "2007", service_pack: 1}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008}}, {os: {release: windows-server-2003-r2}}]}
        - {workload: {product: exchange-server, release: "2007", service_pack: 1}, cluster: {service: none}, nodes: [{os: {release: windows-server-2008}}]}
      fails:
        - {workload: {product: exchange-server, release: "2007", service_pack: none}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008}}]}
        - {workload: {product: exchange-server, release: "2003", service_pack: 2}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008}}]}
      unknown:
        - {workload: {product: exchange-server, release: "2007"}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008}}]}
      not-applicable:
        - {workload: {product: other, release: "2007", service_pack: 1}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008}}]}
        - {workload: {product: exchange-server, release: "2010", service_pack: 1}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008}}]}
        - {workload: {product: exchange-server, release: "2007", service_pack: 1}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2003-r2}}]}
