document: guest-clustering-of-2010

clauses:
  - id: guest-clustering-of-2010.from-2008
    kind: requirement
    says: A cluster in Hyper-V virtual machines runs Windows Server 2008 or later.
    section: Windows NT Server 4.0 / Windows 2000 Server / Windows Server 2003
    words: not supported by Microsoft to run a guest cluster
    applies: {all: [{cluster.service: mscs}, {some: {nodes: {nodes.hypervisor: hyper-v, nodes.os.release: {below: windows-server-2008}}}}]}
    requires: never
    caps: not-supported
    why: The post says so in these words.
    failed: "A cluster on {nodes.os.release} is not supported in Hyper-V virtual machines."
    fix: Use physical servers, or a later Windows Server release.
    asked:
      - Windows 2003 guest cluster on Hyper-V
      - Can I run a Server 2003 MSCS cluster in Hyper-V VMs?
      - We want to P2V a legacy Windows 2000 cluster to Hyper-V, supported?
      - What is the oldest OS for virtualized failover clustering on Hyper-V?
    examples:
      fails:
        - {cluster: {service: mscs}, nodes: [{os: {release: windows-server-2003-r2}, hypervisor: hyper-v}, {os: {release: windows-server-2008}, hypervisor: none}]}
      unknown:
        - {cluster: {service: mscs}, nodes: [{os: {release: windows-server-2003}}]}
      not-applicable:
        - {cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008}, hypervisor: hyper-v}]}
        - {cluster: {service: mscs}, nodes: [{os: {release: windows-server-2003}, hypervisor: none}]}
        - {cluster: {service: lifekeeper}, nodes: [{os: {release: windows-server-2003}, hypervisor: hyper-v}]}
