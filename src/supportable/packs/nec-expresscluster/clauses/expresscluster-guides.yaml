document: expresscluster-guides

applies: {cluster.service: expresscluster}

clauses:
  - id: expresscluster-guides.system
    kind: requirement
    says: An NEC setup guide shows this version of EXPRESSCLUSTER X on this operating system.
    section: System Configuration
    words: "[the versions in the configuration of each guide]"
    applies: {not: {workload.product: [exchange-server, postgresql, mariadb, oracle-database]}}
    requires: {every: {nodes: {in_matrix: expresscluster-guides.systems}}}
    answers: [cluster-on-system]
    failed: No NEC guide covers this EXPRESSCLUSTER version on {nodes.os.release}.
    caps: not-supported
    fix: Look up the combination in NEC's Getting Started Guide for your version.
    why: A guide shows that NEC has built the combination. Combinations that no guide shows remain undetermined.
    asked:
      - EXPRESSCLUSTER supported operating systems
      - Does ECX 5.3 run on Windows Server 2025?
      - Which Linux does CLUSTERPRO X run on?
    examples:
      holds:
        - {workload: {product: other}, cluster: {service: expresscluster, version: "4.0"}, nodes: [{os: {release: windows-server-2016}}]}
        - {workload: {product: other}, cluster: {service: expresscluster, version: "4.1"}, nodes: [{os: {release: windows-server-2019}}]}
        - {workload: {product: other}, cluster: {service: expresscluster, version: "4.2"}, nodes: [{os: {release: windows-server-2016}}]}
        - {workload: {product: other}, cluster: {service: expresscluster, version: "4.3"}, nodes: [{os: {release: windows-server-2019}}]}
        - {workload: {product: other}, cluster: {service: expresscluster, version: "5.3"}, nodes: [{os: {release: windows-server-2022}}]}
        - {workload: {product: other}, cluster: {service: expresscluster, version: "4.1"}, nodes: [{os: {release: centos-7, minor_release: 6}}]}
        - {workload: {product: other}, cluster: {service: expresscluster, version: "5.1"}, nodes: [{os: {release: windows-server-2022}}]}
        - {workload: {product: other}, cluster: {service: expresscluster, version: "5.3"}, nodes: [{os: {release: windows-server-2025}}]}
        - {workload: {product: other}, cluster: {service: expresscluster, version: "5.0"}, nodes: [{os: {release: rhel-8, minor_release: 6}}]}
        - {workload: {product: other}, cluster: {service: expresscluster, version: "5.0.2"}, nodes: [{os: {release: rhel-8, minor_release: 6}}]}
        - {workload: {product: other}, cluster: {service: expresscluster, version: "5.3"}, nodes: [{os: {release: rhel-9, minor_release: 0}}]}
        - {workload: {product: other}, cluster: {service: expresscluster, version: "5.3.1"}, nodes: [{os: {release: rhel-9, minor_release: 0}}]}
        - {workload: {product: other}, cluster: {service: expresscluster, version: "5.0"}, nodes: [{os: {release: windows-server-2022}}]}
        - {workload: {product: other}, cluster: {service: expresscluster, version: "5.0.2"}, nodes: [{os: {release: windows-server-2022}}]}
        - {workload: {product: other}, cluster: {service: expresscluster, version: "5.1"}, nodes: [{os: {release: rhel-9, minor_release: 0}}]}
        - {workload: {product: other}, cluster: {service: expresscluster, version: "5.3"}, nodes: [{os: {release: debian-12}}]}
      unknown:
        - {workload: {product: other}, cluster: {service: expresscluster, version: "6.0"}, nodes: [{os: {release: windows-server-2016}}]}
        - {workload: {product: other}, cluster: {service: expresscluster, version: "4.0"}, nodes: [{os: {release: sles-15}}]}
        - {workload: {product: other}, cluster: {service: expresscluster, version: "6.0"}, nodes: [{os: {release: windows-server-2022}}]}
        - {workload: {product: other}, cluster: {service: expresscluster, version: "5.3"}, nodes: [{os: {release: sles-15}}]}
        - {workload: {product: other}, cluster: {service: expresscluster, version: "6.0"}, nodes: [{os: {release: centos-7, minor_release: 6}}]}
        - {workload: {product: other}, cluster: {service: expresscluster, version: "4.1"}, nodes: [{os: {release: sles-15, minor_release: 6}}]}
        - {workload: {product: other}, cluster: {service: expresscluster, version: "4.1"}, nodes: [{os: {release: centos-7, minor_release: 7}}]}
        - {workload: {product: other}, cluster: {service: expresscluster, version: "5.1"}, nodes: [{os: {release: sles-15}}]}
        - {workload: {product: other}, cluster: {service: expresscluster, version: "6.0"}, nodes: [{os: {release: windows-server-2025}}]}
        - {workload: {product: other}, cluster: {service: expresscluster, version: "6.0"}, nodes: [{os: {release: rhel-8, minor_release: 6}}]}
        - {workload: {product: other}, cluster: {service: expresscluster, version: "5.0"}, nodes: [{os: {release: sles-15, minor_release: 6}}]}
        - {workload: {product: other}, cluster: {service: expresscluster, version: "5.0"}, nodes: [{os: {release: rhel-8, minor_release: 7}}]}
        - {workload: {product: other}, cluster: {service: expresscluster, version: "6.0"}, nodes: [{os: {release: rhel-9, minor_release: 0}}]}
        - {workload: {product: other}, cluster: {service: expresscluster, version: "5.3"}, nodes: [{os: {release: sles-15, minor_release: 0}}]}
        - {workload: {product: other}, cluster: {service: expresscluster, version: "5.3"}, nodes: [{os: {release: rhel-9, minor_release: 1}}]}
        - {workload: {product: other}, cluster: {service: expresscluster, version: "5.0"}, nodes: [{os: {release: sles-15}}]}
        - {workload: {product: other}, cluster: {service: expresscluster, version: "5.1"}, nodes: [{os: {release: sles-15, minor_release: 0}}]}
        - {workload: {product: other}, cluster: {service: expresscluster, version: "5.1"}, nodes: [{os: {release: rhel-9, minor_release: 1}}]}
        - {workload: {product: other}, cluster: {service: expresscluster, version: "6.0"}, nodes: [{os: {release: debian-12}}]}
        - {workload: {product: other}, cluster: {service: expresscluster, version: "5.3"}, nodes: [{os: {release: debian-12}}, {os: {release: debian-11}}]}
      not-applicable:
        - {workload: {product: other}, cluster: {service: lifekeeper, version: "5.3"}, nodes: [{os: {release: debian-12}}]}
        - {workload: {product: exchange-server}, cluster: {service: expresscluster, version: "5.3"}, nodes: [{os: {release: debian-12}}]}
        - {workload: {product: postgresql}, cluster: {service: expresscluster, version: "5.3"}, nodes: [{os: {release: debian-12}}]}
        - {workload: {product: mariadb}, cluster: {service: expresscluster, version: "5.3"}, nodes: [{os: {release: debian-12}}]}
        - {workload: {product: oracle-database}, cluster: {service: expresscluster, version: "5.3"}, nodes: [{os: {release: debian-12}}]}

  - id: expresscluster-guides.database
    kind: requirement
    says: An NEC setup guide shows this database release with this version of EXPRESSCLUSTER X on this operating system.
    section: System Configuration
    words: "[the versions in the configuration of each guide]"
    applies: {workload.product: [postgresql, mariadb, oracle-database]}
    requires: {every: {nodes: {in_matrix: expresscluster-guides.databases}}}
    answers: [cluster-service]
    failed: No NEC guide covers {workload.release} with this EXPRESSCLUSTER version.
    caps: not-supported
    fix: Look up the combination in NEC's Getting Started Guide for your version.
    why: A guide shows that NEC has built the combination. Combinations that no guide shows remain undetermined.
    asked:
      - Can EXPRESSCLUSTER protect PostgreSQL 18?
      - Which databases has NEC tested with ECX?
      - Oracle or MariaDB on CLUSTERPRO mirror disks
    examples:
      holds:
        - {workload: {product: postgresql, release: postgresql-15}, cluster: {service: expresscluster, version: "5.1"}, nodes: [{os: {release: windows-server-2022}}]}
        - {workload: {product: postgresql, release: postgresql-18}, cluster: {service: expresscluster, version: "5.3"}, nodes: [{os: {release: windows-server-2025}}]}
        - {workload: {product: postgresql, release: postgresql-15}, cluster: {service: expresscluster, version: "5.0"}, nodes: [{os: {release: rhel-8, minor_release: 6}}]}
        - {workload: {product: postgresql, release: postgresql-15}, cluster: {service: expresscluster, version: "5.0.2"}, nodes: [{os: {release: rhel-8, minor_release: 6}}]}
        - {workload: {product: postgresql, release: postgresql-18}, cluster: {service: expresscluster, version: "5.3"}, nodes: [{os: {release: rhel-9, minor_release: 0}}]}
        - {workload: {product: postgresql, release: postgresql-18}, cluster: {service: expresscluster, version: "5.3.1"}, nodes: [{os: {release: rhel-9, minor_release: 0}}]}
        - {workload: {product: oracle-database, release: oracle-database-21c}, cluster: {service: expresscluster, version: "5.0"}, nodes: [{os: {release: windows-server-2022}}]}
        - {workload: {product: oracle-database, release: oracle-database-21c}, cluster: {service: expresscluster, version: "5.0.2"}, nodes: [{os: {release: windows-server-2022}}]}
        - {workload: {product: mariadb, release: mariadb-11.0}, cluster: {service: expresscluster, version: "5.1"}, nodes: [{os: {release: rhel-9, minor_release: 0}}]}
        - {workload: {product: mariadb, release: mariadb-10.11}, cluster: {service: expresscluster, version: "5.3"}, nodes: [{os: {release: debian-12}}]}
      unknown:
        - {workload: {product: postgresql, release: postgresql-15}, cluster: {service: expresscluster, version: "6.0"}, nodes: [{os: {release: windows-server-2022}}]}
        - {workload: {product: postgresql, release: postgresql-15}, cluster: {service: expresscluster, version: "5.1"}, nodes: [{os: {release: sles-15}}]}
        - {workload: {product: postgresql, release: postgresql-18}, cluster: {service: expresscluster, version: "6.0"}, nodes: [{os: {release: windows-server-2025}}]}
        - {workload: {product: postgresql, release: postgresql-18}, cluster: {service: expresscluster, version: "5.3"}, nodes: [{os: {release: sles-15}}]}
        - {workload: {product: postgresql, release: postgresql-15}, cluster: {service: expresscluster, version: "6.0"}, nodes: [{os: {release: rhel-8, minor_release: 6}}]}
        - {workload: {product: postgresql, release: postgresql-15}, cluster: {service: expresscluster, version: "5.0"}, nodes: [{os: {release: sles-15, minor_release: 6}}]}
        - {workload: {product: postgresql, release: postgresql-15}, cluster: {service: expresscluster, version: "5.0"}, nodes: [{os: {release: rhel-8, minor_release: 7}}]}
        - {workload: {product: postgresql, release: postgresql-18}, cluster: {service: expresscluster, version: "6.0"}, nodes: [{os: {release: rhel-9, minor_release: 0}}]}
        - {workload: {product: postgresql, release: postgresql-18}, cluster: {service: expresscluster, version: "5.3"}, nodes: [{os: {release: sles-15, minor_release: 0}}]}
        - {workload: {product: postgresql, release: postgresql-18}, cluster: {service: expresscluster, version: "5.3"}, nodes: [{os: {release: rhel-9, minor_release: 1}}]}
        - {workload: {product: oracle-database, release: oracle-database-21c}, cluster: {service: expresscluster, version: "6.0"}, nodes: [{os: {release: windows-server-2022}}]}
        - {workload: {product: oracle-database, release: oracle-database-21c}, cluster: {service: expresscluster, version: "5.0"}, nodes: [{os: {release: sles-15}}]}
        - {workload: {product: mariadb, release: mariadb-11.0}, cluster: {service: expresscluster, version: "6.0"}, nodes: [{os: {release: rhel-9, minor_release: 0}}]}
        - {workload: {product: mariadb, release: mariadb-11.0}, cluster: {service: expresscluster, version: "5.1"}, nodes: [{os: {release: sles-15, minor_release: 0}}]}
        - {workload: {product: mariadb, release: mariadb-11.0}, cluster: {service: expresscluster, version: "5.1"}, nodes: [{os: {release: rhel-9, minor_release: 1}}]}
        - {workload: {product: mariadb, release: mariadb-10.11}, cluster: {service: expresscluster, version: "6.0"}, nodes: [{os: {release: debian-12}}]}
        - {workload: {product: mariadb, release: mariadb-10.11}, cluster: {service: expresscluster, version: "5.3"}, nodes: [{os: {release: sles-15}}]}
        - {workload: {product: mariadb, release: mariadb-10.11}, cluster: {service: expresscluster, version: "5.3"}, nodes: [{os: {release: debian-12}}, {os: {release: debian-11}}]}
        - {workload: {product: postgresql, release: postgresql-17}, cluster: {service: expresscluster, version: "5.1"}, nodes: [{os: {release: windows-server-2022}}]}
        - {workload: {product: postgresql, release: postgresql-17}, cluster: {service: expresscluster, version: "5.3"}, nodes: [{os: {release: windows-server-2025}}]}
        - {workload: {product: postgresql, release: postgresql-17}, cluster: {service: expresscluster, version: "5.0"}, nodes: [{os: {release: rhel-8, minor_release: 6}}]}
        - {workload: {product: postgresql, release: postgresql-17}, cluster: {service: expresscluster, version: "5.3"}, nodes: [{os: {release: rhel-9, minor_release: 0}}]}
        - {workload: {product: postgresql, release: postgresql-17}, cluster: {service: expresscluster, version: "5.0"}, nodes: [{os: {release: windows-server-2022}}]}
        - {workload: {product: postgresql, release: postgresql-17}, cluster: {service: expresscluster, version: "5.1"}, nodes: [{os: {release: rhel-9, minor_release: 0}}]}
        - {workload: {product: postgresql, release: postgresql-17}, cluster: {service: expresscluster, version: "5.3"}, nodes: [{os: {release: debian-12}}]}
      not-applicable:
        - {workload: {product: mariadb}, cluster: {service: lifekeeper, version: "5.3"}, nodes: [{os: {release: debian-12}}]}
        - {workload: {product: other}, cluster: {service: expresscluster, version: "5.3"}, nodes: [{os: {release: debian-12}}]}
