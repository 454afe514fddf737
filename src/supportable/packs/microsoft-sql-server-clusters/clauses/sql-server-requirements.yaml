document: sql-server-requirements

applies: {all: [{workload.product: sql-server}, {workload.release: {at_least: sql-server-2016}}, {any: [{some: {nodes: {nodes.os.release: {at_least: windows-server-2012}}}}, {cluster.service: mscs}]}]}

clauses:
  - id: sql-server-requirements.no-read-only-domain-controller
    kind: requirement
    says: SQL Server does not run on a read-only domain controller.
    section: Install SQL Server on a domain controller
    words: isn't supported on a read-only domain controller
    requires: {every: {nodes: {nodes.domain_role: {is_not: read-only-domain-controller}}}}
    caps: not-supported
    why: The page says "isn't supported", and that Setup fails there.
    failed: "SQL Server runs on a read-only domain controller[: {nodes}]."
    fix: Install SQL Server on a member server.
    stance: not-allowed
    asked:
      - SQL Server on an RODC?
      - Can I install SQL Server on a read-only DC?
      - Our branch office's only server is an RODC and SQL setup fails, why?
      - Is SQL Express supported on a read-only Active Directory controller?
    examples:
      holds:
        - {workload: {product: sql-server, release: sql-server-2016}, nodes: [{domain_role: member-server, os: {release: windows-server-2012}}]}
        - {workload: {product: sql-server, release: sql-server-2025}, nodes: [{domain_role: domain-controller, os: {release: windows-server-2025}}]}
      fails:
        - {workload: {product: sql-server, release: sql-server-2022, topology: failover-cluster-instance}, cluster: {service: mscs}, nodes: [{domain_role: read-only-domain-controller}]}
        - {workload: {product: sql-server, release: sql-server-2016}, nodes: [{domain_role: read-only-domain-controller, os: {release: windows-server-2012}}, {domain_role: member-server, os: {release: windows-server-2008}}]}
      unknown:
        - {workload: {product: sql-server, release: sql-server-2016}, nodes: [{os: {release: windows-server-2012}}]}
      not-applicable:
        - {workload: {product: other, release: sql-server-2016}, nodes: [{domain_role: read-only-domain-controller, os: {release: windows-server-2012}}]}
        - {workload: {product: sql-server, release: sql-server-2014}, nodes: [{domain_role: read-only-domain-controller, os: {release: windows-server-2012}}]}
        - {workload: {product: sql-server, release: sql-server-2016}, cluster: {service: none}, nodes: [{domain_role: read-only-domain-controller, os: {release: windows-server-2008-r2}}]}

  - id: sql-server-requirements.writable-domain-controller
    kind: requirement
    says: The nodes of a failover cluster instance can reach a writable domain controller.
    section: Install SQL Server on a domain controller
    words: an environment where only a read-only domain controller is accessible
    level_words: failover cluster instance isn't supported in an environment
    applies: {workload.topology: failover-cluster-instance}
    requires: {cluster.writable_domain_controller: true}
    caps: not-supported
    why: The page says "isn't supported".
    failed: The failover cluster instance can reach only read-only domain controllers.
    fix: Give every node access to a writable domain controller.
    asked:
      - SQL FCI with only an RODC?
      - Does a clustered SQL Server need access to a writable DC?
      - Our DMZ nodes can only reach read-only domain controllers, will the cluster instance work?
      - Is an RWDC mandatory for failover cluster instance nodes?
    examples:
      holds:
        - {workload: {product: sql-server, release: sql-server-2025, topology: failover-cluster-instance}, cluster: {writable_domain_controller: true}, nodes: [{os: {release: windows-server-2025}}]}
      fails:
        - {workload: {product: sql-server, release: sql-server-2022, topology: failover-cluster-instance}, cluster: {service: mscs, writable_domain_controller: false}, nodes: [{}]}
        - {workload: {product: sql-server, release: sql-server-2016, topology: failover-cluster-instance}, cluster: {writable_domain_controller: false}, nodes: [{os: {release: windows-server-2012}}, {os: {release: windows-server-2008}}]}
      unknown:
        - {workload: {product: sql-server, release: sql-server-2016, topology: failover-cluster-instance}, nodes: [{os: {release: windows-server-2012}}]}
      not-applicable:
        - {workload: {product: sql-server, release: sql-server-2016, topology: availability-group}, cluster: {writable_domain_controller: false}, nodes: [{os: {release: windows-server-2012}}]}
        - {workload: {product: other, release: sql-server-2016, topology: failover-cluster-instance}, cluster: {writable_domain_controller: false}, nodes: [{os: {release: windows-server-2012}}]}
        - {workload: {product: sql-server, release: sql-server-2014, topology: failover-cluster-instance}, cluster: {writable_domain_controller: false}, nodes: [{os: {release: windows-server-2012}}]}
        - {workload: {product: sql-server, release: sql-server-2016, topology: failover-cluster-instance}, cluster: {service: none, writable_domain_controller: false}, nodes: [{os: {release: windows-server-2008-r2}}]}

  - id: sql-server-requirements.no-change-of-domain-role
    kind: statement
    says: SQL Server should not run on a domain controller, and a server cannot be promoted to or demoted from one while SQL Server is installed.
    section: Install SQL Server on a domain controller
    words: change the computer from a domain member to a domain controller
    asked:
      - SQL Server on a DC?
      - Can I run dcpromo on a server that has SQL Server installed?
      - We want to demote a domain controller that hosts SQL, must we uninstall it first?
      - Is it advisable to combine Active Directory and a standalone SQL instance on one machine?

  - id: sql-server-requirements.storage
    kind: statement
    says: Data files are on local disks, shared storage, Storage Spaces Direct or SMB shares; for a failover cluster instance, only tempdb may be local, at a path that exists on every node.
    section: Storage types for data files
    words: "[local disk, shared storage, Storage Spaces Direct, SMB file share]"
    asked:
      - Supported storage types for SQL Server data files?
      - Can tempdb be on local SSD in a SQL Server FCI?
      - The instance will not start after failover because the tempdb folder is missing on that node, why?
      - May clustered user databases be on internal disks rather than SAN, S2D or NAS?

  - id: sql-server-requirements.editions-of-windows
    kind: statement
    says: SQL Server 2019 and later also runs on the Azure Edition and on Essentials; SQL Server 2017 on the Azure Edition of Windows Server 2022, and on Essentials up to 2019.
    section: Operating system support
    words: "[table of editions by Windows, in the page of each release]"
    applies:
      any:
        - {workload.release: {at_least: sql-server-2017}, every: {nodes: {nodes.os.edition: datacenter-azure-edition, nodes.os.release: windows-server-2022}}}
        - {workload.release: {at_least: sql-server-2019}, every: {nodes: {nodes.os.edition: datacenter-azure-edition, nodes.os.release: windows-server-2025}}}
        - {workload.release: {at_least: sql-server-2019}, cluster.service: none, every: {nodes: {nodes.os.edition: essentials}}}
        - {workload.release: sql-server-2017, cluster.service: none, every: {nodes: {nodes.os.edition: essentials, nodes.os.release: {at_most: windows-server-2019}}}}
    stance: allowed
    asked:
      - SQL Server on Windows Server Essentials?
      - "Is SQL Server supported on Datacenter: Azure Edition?"
      - Our small office has Essentials 2022, can it run SQL Server 2017?
      - Which Windows SKUs besides Standard and Datacenter can host SQL 2019?

  - id: sql-server-requirements.drives
    kind: statement
    says: Drives have 512-byte or 4 KB sectors, and Analysis Services (SSAS) data is not stored on SMB shares.
    section: Storage types for data files
    words: standard native sector sizes of 512 bytes and 4 KB
    stance: required
    asked:
      - Supported disk sector sizes for SQL Server?
      - Does SQL Server work on 4Kn and 512e drives?
      - SQL will not start on our NVMe disk with sectors larger than 4096 bytes, why?
      - Can SSAS cubes be stored on a network file share?
