# The guides for SQL Server are left out: there Microsoft's policy on other cluster software decides.
matrix: expresscluster-guides.databases
document: expresscluster-guides
section: System Configuration
words: "[the versions in the configuration of each guide]"
unlisted: unknown
unlisted_why: The guides show individual configurations; NEC's Getting Started Guide lists more.
columns: [workload.release, cluster.version, nodes.os.release, nodes.os.minor_release]
rows:
  # PostgreSQL/PostgreSQL15.3 with EXPRESSCLUSTER X on Windows.md
  - {id: postgresql-15-on-windows-server-2022, workload.release: postgresql-15, cluster.version: "5.1", nodes.os.release: windows-server-2022}
  # PostgreSQL/PostgreSQL 18 with EXPRESSCLUSTER X on Windows.md
  - {id: postgresql-18-on-windows-server-2025, workload.release: postgresql-18, cluster.version: "5.3", nodes.os.release: windows-server-2025}
  # PostgreSQL/PostgreSQL15onLinux.md
  - {id: postgresql-15-on-rhel-8, workload.release: postgresql-15, cluster.version: ["5.0", "5.0.2"], nodes.os.release: rhel-8, nodes.os.minor_release: 6}
  # PostgreSQL/PostgreSQL 18 with EXPRESSCLUSTER X on Linux.md
  - {id: postgresql-18-on-rhel-9, workload.release: postgresql-18, cluster.version: ["5.3", "5.3.1"], nodes.os.release: rhel-9, nodes.os.minor_release: 0}
  # Oracle-Database/OracleDB 21c_MirrorCluster_WIN_2022.md
  - {id: oracle-database-21c-on-windows-server-2022, workload.release: oracle-database-21c, cluster.version: ["5.0", "5.0.2"], nodes.os.release: windows-server-2022}
  # MariaDB/MariaDB with Linux.md
  - {id: mariadb-11.0-on-rhel-9, workload.release: mariadb-11.0, cluster.version: "5.1", nodes.os.release: rhel-9, nodes.os.minor_release: 0}
  # Debian/README.md
  - {id: mariadb-10.11-on-debian-12, workload.release: mariadb-10.11, cluster.version: "5.3", nodes.os.release: debian-12}
