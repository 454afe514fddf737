document: create-failover-cluster

# The roles of Windows itself. Any other application, service or script can be clustered as such, and its vendor answers for it.
# The DHCP server stands in the page beside the name of another role; the page on DHCP failover treats a cluster as one of its servers.
applies:
  all:
    - {cluster.service: mscs, workload.product: [file-server, hyper-v, dhcp-server, print-server]}
    - {some: {nodes: {nodes.os.release: {at_least: windows-server-2012}}}}

clauses:
  - id: create-failover-cluster.roles-of-windows
    kind: requirement
    says: The workload is a Windows role that can be clustered.
    section: Create clustered roles in Failover Cluster Manager
    words: clustered roles that you can configure in the High Availability Wizard
    requires: {every: {nodes: {in_matrix: create-failover-cluster.roles}}}
    caps: not-supported
    why: In Windows Server 2012 and 2012 R2 the print spooler is not a clustered resource (cluster-migration-paths). No page says this about a later release.
    failed: A print server cannot be a clustered role on {nodes.os.release}.
    fix: Run it in a highly available virtual machine on a Hyper-V cluster.
    asked:
      - Clusterable Windows roles
      - Can I cluster a print server on Windows Server 2019?
      - The High Availability Wizard does not list the role I want, can it be clustered?
      - Which built-in server roles can fail over in a WSFC?
    examples:
      holds:
        - {workload: {product: file-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2012}}, {os: {release: windows-2000}}]}
        - {workload: {product: hyper-v}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2025}}]}
        - {workload: {product: dhcp-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2025}}]}
      unknown:
        - {cluster: {service: mscs}, nodes: [{os: {release: windows-server-2025}}]}
        - {workload: {product: print-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2025}}]}
      fails:
        - {workload: {product: print-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2012}}]}
        - {workload: {product: print-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2012-r2}}, {os: {release: windows-server-2016}}]}
      not-applicable:
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2025}}]}
        - {workload: {product: file-server}, cluster: {service: lifekeeper}, nodes: [{os: {release: windows-server-2025}}]}
        - {workload: {product: file-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008-r2}}]}
