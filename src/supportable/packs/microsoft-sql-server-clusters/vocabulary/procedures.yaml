# How changes are carried out.

procedures:
  - field: workload.release
    before: {workload.release: {at_least: sql-server-2014}, cluster.service: mscs}
    title: Upgrade to {value}
    how: Run Setup on one node at a time, the passive ones first; it takes one failover. See before that Setup upgrades from the installed edition and service pack.
    order: Upgrade one node at a time, the passive ones first.
    source: Microsoft, Upgrade a SQL Server failover cluster instance, 2016-02-01; Supported version and edition upgrades, 2024-07-22
    rank: 20

  - field: workload.release
    before: {workload.product: sql-server, nodes.os.release: {family: windows}}
    how: Restore or attach the databases on a new instance; logins and whatever else is in `master` and `msdb` are made anew.
    beside: true
    source: Microsoft, Supported version and edition upgrades (SQL Server 2022), 2024-07-22
    rank: 20

  - field: nodes.domain_role
    before: {workload.product: sql-server, nodes.domain_role: [domain-controller, read-only-domain-controller]}
    title: Replace {nodes} by a member server{each}
    how: "Do not demote a domain controller while SQL Server is installed on it: add a member server to the cluster, then take the old node out."
    order: Add each new node before an old one leaves.
    work: upgrade
    source: Microsoft, Hardware and software requirements for SQL Server 2016 to 2025
    rank: 20
