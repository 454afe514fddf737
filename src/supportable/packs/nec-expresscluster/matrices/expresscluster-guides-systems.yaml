matrix: expresscluster-guides.systems
document: expresscluster-guides
section: System Configuration
words: "[the versions in the configuration of each guide]"
unlisted: unknown
unlisted_why: The guides show individual configurations; NEC's Getting Started Guide lists more.
columns: [cluster.version, nodes.os.release, nodes.os.minor_release]
rows:
  # SQLServer/SQLServer2019onWindows.md
  - {id: "4.0-on-windows-server-2016", cluster.version: ["4.0", "4.1", "4.2", "4.3"], nodes.os.release: [windows-server-2016, windows-server-2019]}
  # SQLServer/SQLServer2022onWindows_en.md
  - {id: "5.3-on-windows-server-2022", cluster.version: "5.3", nodes.os.release: windows-server-2022}
  # SQLServer/SQLServer2019onLinux.md
  - {id: "4.1-on-centos-7", cluster.version: "4.1", nodes.os.release: centos-7, nodes.os.minor_release: 6}
  # PostgreSQL/PostgreSQL15.3 with EXPRESSCLUSTER X on Windows.md
  - {id: "5.1-on-windows-server-2022", cluster.version: "5.1", nodes.os.release: windows-server-2022}
  # PostgreSQL/PostgreSQL 18 with EXPRESSCLUSTER X on Windows.md
  - {id: "5.3-on-windows-server-2025", cluster.version: "5.3", nodes.os.release: windows-server-2025}
  # PostgreSQL/PostgreSQL15onLinux.md
  - {id: "5.0-on-rhel-8", cluster.version: ["5.0", "5.0.2"], nodes.os.release: rhel-8, nodes.os.minor_release: 6}
  # PostgreSQL/PostgreSQL 18 with EXPRESSCLUSTER X on Linux.md
  - {id: "5.3-on-rhel-9", cluster.version: ["5.3", "5.3.1"], nodes.os.release: rhel-9, nodes.os.minor_release: 0}
  # Oracle-Database/OracleDB 21c_MirrorCluster_WIN_2022.md
  - {id: "5.0-on-windows-server-2022", cluster.version: ["5.0", "5.0.2"], nodes.os.release: windows-server-2022}
  # MariaDB/MariaDB with Linux.md
  - {id: "5.1-on-rhel-9", cluster.version: "5.1", nodes.os.release: rhel-9, nodes.os.minor_release: 0}
  # Debian/README.md
  - {id: "5.3-on-debian-12", cluster.version: "5.3", nodes.os.release: debian-12}
