document: dxenterprise-guide

applies: {cluster.service: dxenterprise}

clauses:
  - id: dxenterprise-guide.sql-server
    kind: statement
    says: DxEnterprise supports every version and edition of SQL Server that Microsoft supports, on physical and virtual machines.
    section: Introduction and Configuration
    words: supports any vendor-supported version or edition of SQL Server
    applies: {workload.product: sql-server}
    stance: allowed
    asked:
      - Which SQL Server versions does DxEnterprise support?
      - Does DH2i work with SQL Server Standard edition?
      - DxEnterprise support matrix

  - id: dxenterprise-guide.systems
    kind: statement
    says: >-
      The operating systems that DxEnterprise 23 supports include Windows Server 2012 and 2012 R2 on x64; the rest of the list could not be
      read.
    section: Supported Operating Systems
    words: Windows Server 2012, x64
    applies: {cluster.version: {at_least: "23", below: "24"}, every: {nodes: {nodes.os.release: [windows-server-2012, windows-server-2012-r2]}}}
    answers: [cluster-on-system]
    stance: allowed
    asked:
      - DxEnterprise supported operating systems
      - Does DH2i run on Windows Server 2012 R2?

  - id: dxenterprise-guide.across-systems
    kind: requirement
    says: A DxEnterprise availability group that spans Windows and Linux runs SQL Server 2017 or later.
    section: Introduction and Configuration
    words: starting with the Microsoft SQL Server 2017 release
    applies:
      all:
        - {workload.product: sql-server, workload.topology: availability-group}
        - {some: {nodes: {nodes.os.release: {family: windows}}}}
        - {some: {nodes: {not: {nodes.os.release: {family: windows}}}}}
    requires: {workload.release: {at_least: sql-server-2017}}
    caps: not-as-described
    failed: DxEnterprise does not offer availability groups across Windows and Linux for {workload.release}.
    fix: Upgrade SQL Server, or keep all replicas on Windows.
    why: The guide states the first release that allows such a group.
    asked:
      - Can DxEnterprise mix Windows and Linux replicas?
      - Which SQL Server does a cross-platform DH2i group need?
    examples:
      holds:
        - {workload: {product: sql-server, topology: availability-group, release: sql-server-2017}, cluster: {service: dxenterprise}, nodes: [{os: {release: windows-server-2022}}, {os: {release: rhel-9}}]}
        - {workload: {product: sql-server, topology: availability-group, release: sql-server-2019}, cluster: {service: dxenterprise}, nodes: [{os: {release: windows-nt-4.0}}, {os: {release: rhel-9}}]}
      fails:
        - {workload: {product: sql-server, topology: availability-group, release: sql-server-2016}, cluster: {service: dxenterprise}, nodes: [{os: {release: windows-nt-4.0}}, {os: {release: rhel-9}}]}
      unknown:
        - {workload: {product: sql-server, topology: availability-group}, cluster: {service: dxenterprise}, nodes: [{os: {release: windows-nt-4.0}}, {os: {release: rhel-9}}]}
      not-applicable:
        - {workload: {product: sql-server, topology: availability-group, release: sql-server-2016}, cluster: {service: dxenterprise}, nodes: [{os: {release: windows-server-2022}}]}
        - {workload: {product: sql-server, topology: availability-group, release: sql-server-2016}, cluster: {service: dxenterprise}, nodes: [{os: {release: windows-nt-4.0}}]}
        - {workload: {product: sql-server, topology: availability-group, release: sql-server-2016}, cluster: {service: dxenterprise}, nodes: [{os: {release: rhel-9}}]}
        - {workload: {product: sql-server, topology: availability-group, release: sql-server-2016}, cluster: {service: mscs}, nodes: [{os: {release: windows-nt-4.0}}, {os: {release: rhel-9}}]}
        - {workload: {product: sql-server, topology: failover-cluster-instance, release: sql-server-2016}, cluster: {service: dxenterprise}, nodes: [{os: {release: windows-nt-4.0}}, {os: {release: rhel-9}}]}
        - {workload: {product: other, topology: availability-group}, cluster: {service: dxenterprise}, nodes: [{os: {release: windows-nt-4.0}}, {os: {release: rhel-9}}]}
