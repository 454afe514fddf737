document: sql-server-requirements

applies: {workload.product: sql-server, workload.release: [sql-server-2016, sql-server-2017, sql-server-2025], cluster.service: none, some: {nodes: {nodes.os.release: {at_least: windows-server-2012}}}}

clauses:
  - id: sql-server-requirements.no-domain-controller
    kind: requirement
    says: SQL Server 2016, 2017 and 2025 are not installed on a domain controller, although Setup allows it.
    section: Install SQL Server on a domain controller
    words: For security reasons, don't install SQL Server on a domain controller
    effective: {from: "2026-07-20"}
    requires: {every: {nodes: {nodes.domain_role: {is_not: domain-controller}}}}
    caps: requirement-not-met
    why: The page says "don't" and gives no support level; the pages for 2016 and 2017 have the same sentence in their revisions of that date. It was not found in the pages for 2019 and 2022. For clusters, other rules end support.
    failed: "SQL Server runs on a domain controller[: {nodes}]."
    fix: Install SQL Server on a member server, and move the databases there.
    asked:
      - SQL Server 2025 on a DC?
      - Can our only server run Active Directory and SQL Server 2025?
      - Setup warns about the domain controller, is that supported?
    examples:
      holds:
        - {workload: {product: sql-server, release: sql-server-2025}, cluster: {service: none}, nodes: [{os: {release: windows-server-2025}, domain_role: member-server}]}
      fails:
        - {workload: {product: sql-server, release: sql-server-2016}, cluster: {service: none}, nodes: [{os: {release: windows-server-2019}, domain_role: domain-controller}]}
        - {workload: {product: sql-server, release: sql-server-2017}, cluster: {service: none}, nodes: [{os: {release: windows-server-2019}, domain_role: domain-controller}]}
        - {workload: {product: sql-server, release: sql-server-2025}, cluster: {service: none}, nodes: [{os: {release: windows-server-2025}, domain_role: domain-controller}]}
        - {workload: {product: sql-server, release: sql-server-2025}, cluster: {service: none}, nodes: [{os: {release: windows-server-2012}, domain_role: domain-controller}]}
        - {workload: {product: sql-server, release: sql-server-2025}, cluster: {service: none}, nodes: [{os: {release: windows-server-2025}, domain_role: domain-controller}, {os: {release: windows-2000}, domain_role: member-server}]}
      unknown:
        - {workload: {product: sql-server, release: sql-server-2025}, cluster: {service: none}, nodes: [{os: {release: windows-server-2025}}]}
      not-applicable:
        - {workload: {product: other, release: sql-server-2025}, cluster: {service: none}, nodes: [{os: {release: windows-server-2025}, domain_role: domain-controller}]}
        - {workload: {product: sql-server, release: sql-server-2022}, cluster: {service: none}, nodes: [{os: {release: windows-server-2025}, domain_role: domain-controller}]}
        - {workload: {product: sql-server, release: sql-server-2025}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2025}, domain_role: domain-controller}]}
        - {workload: {product: sql-server, release: sql-server-2025}, cluster: {service: none}, nodes: [{os: {release: windows-server-2008-r2}, domain_role: domain-controller}]}
