# Maintenance data for this pack; it does not affect verdicts. See docs/pack-maintenance.md.

# Documents that were not found. If one turns up, encode it and remove its entry.
looked_for:
  - text: >-
      the system requirements, the node limit and the support periods of EXPRESSCLUSTER X (only the introduction to NEC's Getting Started
      Guide was accessible)
    day: "2026-12-26"
    about: {cluster.service: expresscluster}
    clauses: [expresscluster-guides.system, expresscluster-guides.database]
  - text: an NEC setup guide for this operating system
    day: "2026-12-26"
    about: {cluster.service: expresscluster, nodes.os.release: rhel-10}
    clauses: [expresscluster-guides.system, expresscluster-guides.database]
  - text: an NEC setup guide for this database on Windows Server 2016 or 2019
    day: "2026-12-26"
    about: {cluster.service: expresscluster, nodes.os.release: [windows-server-2016, windows-server-2019]}
    clauses: [expresscluster-guides.database]
  - text: an NEC setup guide for this database release that states its operating system
    day: "2026-12-26"
    about: {cluster.service: expresscluster, workload.release: [oracle-database-19c, oracle-database-26ai, postgresql-16, postgresql-17, mariadb-11.4, mariadb-11.8, mariadb-12.3]}
    clauses: [expresscluster-guides.database]
