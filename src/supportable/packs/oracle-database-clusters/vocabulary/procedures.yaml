# Procedures for changes.

numbered_releases:
  - field: cluster.version
    when: {cluster.service: oracle-clusterware}
    name: Oracle Clusterware {release}
    source: endoflife.date, products/oracle-database.md, commit a70eca337600; it uses the database's version numbers
    releases:
      - {release: "18", name: Oracle Clusterware 18c, out: "2018-07-23"}
      - {release: "19", name: Oracle Clusterware 19c, out: "2019-04-25"}
      - {release: "21", name: Oracle Clusterware 21c, out: "2021-08-13"}
      - {release: "23", name: Oracle Clusterware 26ai, out: "2023-09-19"}

procedures:
  - field: cluster.version
    before: {cluster.service: oracle-clusterware}
    title: Upgrade Grid Infrastructure to {value}
    steps:
      - do: Install it into a new Grid home.
      - do: Run `rootupgrade.sh` on one node at a time. It restarts the database instances there.
      - wait: Wait until the script has started them again before you begin the next node.
    order: Upgrade Grid Infrastructure one node at a time.
    rolling: true
    impact: failover
    source: Oracle Grid Infrastructure 19c Installation and Upgrade Guide, Understanding Rolling Upgrades Using Batches; undated
    address: https://docs.oracle.com/en/database/oracle/oracle-database/19/cwlin/understanding-rolling-upgrades-using-batches.html
    rank: 10

  - field: workload.release
    before: {workload.product: oracle-database}
    after: {workload.release: oracle-database-26ai}
    title: Upgrade to {value}
    order: Upgrade the database on all nodes at once.
    impact: cluster-stop
    may_skip: true
    steps:
      - warning: A non-CDB must become a pluggable database. After that, only a backup leads back.
      - before: Install the new release into a new Oracle home.
      - before: Run the latest AutoUpgrade in analyze mode.
        if_resumed: If the database still has the old release
      - do: Upgrade the database with AutoUpgrade.
        if_resumed: If the database still has the old release
    source: Oracle AI Database 26ai Upgrade Guide, Using Other Methods for Oracle Database Upgrades; undated
    address: https://docs.oracle.com/pls/topic/lookup?ctx=en/database/oracle/oracle-database/26/cwlin&id=UPGRD-GUID-CC88F262-3370-4FFA-8604-EDA9F20F56D9
    rank: 10

  - field: workload.release
    before: {workload.product: oracle-database}
    after: {workload.release: oracle-database-26ai}
    steps:
      - warning: A non-CDB must become a pluggable database. The only way back is a backup.
      - data: Plug the database into a container database on the new cluster, which upgrades it. Oracle recommends AutoUpgrade.
    beside: true
    source: Oracle AI Database 26ai Upgrade Guide, Using Other Methods for Oracle Database Upgrades; the guide for 21c on unplug-plug upgrades; undated
    address: https://docs.oracle.com/pls/topic/lookup?ctx=en/database/oracle/oracle-database/26/cwlin&id=UPGRD-GUID-CC88F262-3370-4FFA-8604-EDA9F20F56D9
    rank: 10

  - field: workload.release
    before: {workload.product: oracle-database}
    title: Upgrade to {value}
    order: Upgrade the database on all nodes at once.
    impact: cluster-stop
    steps:
      - before: Install the new release into a new Oracle home.
      - before: Run the latest AutoUpgrade in analyze mode.
        if_resumed: If the database still has the old release
      - do: Upgrade the database with AutoUpgrade.
        if_resumed: If the database still has the old release
    source: Oracle Database 19c Upgrade Guide, About the Oracle AutoUpgrade Utility; undated
    address: https://docs.oracle.com/en/database/oracle/oracle-database/19/upgrd/about-oracle-database-autoupgrade.html
    rank: 10

  # Oracle's procedure leaves the upgrade to the system's own tool, and no document here has one for these releases.
  - field: nodes.os.release
    before: {cluster.service: oracle-clusterware, any: [{nodes.os.release: {at_most: rhel-6}}, {nodes.os.release: {at_most: oracle-linux-6}}]}
    steps:
      - do: Install a Grid Infrastructure and a database release that support the new system.
    beside: true
    rank: 5
    source: our own advice
    no_vendor_document: true

  - field: nodes.os.release
    before: {cluster.service: oracle-clusterware, nodes.os.release: {family: oracle-linux}}
    after: {nodes.os.release: {at_least: oracle-linux-9}}
    title: Reinstall {nodes} with {value}
    reinstalls: true
    steps:
      - warning: "Each node must be reinstalled: Leapp neither skips a release nor upgrades a system with Oracle's database products to this one."
      - before: Check that Grid Infrastructure supports the new release.
      - do: "One node at a time, all within 24 hours: relocate its services, and remove it from the cluster."
      - do: Install the new release, and add the node again.
    order: Reinstall one node at a time, all within 24 hours.
    rolling: true
    impact: node-restart
    rank: 10
    source: >-
      Oracle Clusterware 12c, Adding and Deleting Cluster Nodes; undated, read in part; Oracle Grid Infrastructure 18c Installation Guide,
      Upgrading Operating System for an Oracle Grid Infrastructure Server; undated; Doc ID 1559762.1, 2022-03-24; Oracle Linux 9 and 10,
      About Leapp; undated
    address: https://docs.oracle.com/database/121/CWADD/GUID-929C0CD9-9B67-45D6-B864-5ED3B47FE458.htm

  - field: nodes.os.release
    before:
      cluster.service: oracle-clusterware
      any: [{nodes.os.release: {family: oracle-linux}}, {nodes.os.release: {family: rhel}}, {nodes.os.release: {family: sles}}]
    title: Upgrade {nodes} to {value}
    steps:
      - before: Check that Grid Infrastructure supports the new release.
      - do: "One node at a time, all within 24 hours: relocate its services."
      - do: Run `crsctl disable crs` and `crsctl stop crs`.
      - do: Upgrade the node, and relink. If you reinstall it instead, remove it from the cluster, and add it again.
      - do: Enable and start Clusterware again.
    order: Upgrade one node at a time, all within 24 hours.
    rolling: true
    impact: node-restart
    rank: 10
    source: Oracle Grid Infrastructure 18c Installation Guide, Upgrading Operating System for an Oracle Grid Infrastructure Server; undated; Doc ID 1559762.1, 2022-03-24
    address: https://docs.oracle.com/en/database/oracle/oracle-database/18/cwlin/upgrading-os-on-oracle-grid-infrastructure-server.html

  - field: nodes.os.release
    before: {workload.topology: real-application-clusters, nodes.os.release: {family: [oracle-linux, rhel, sles]}}
    steps:
      - before: Check that the database runs in archivelog mode, so that it can stay open while it is copied.
      - before: If it uses Transparent Data Encryption, have a backup of the wallet, and its password.
      - do: Install Grid Infrastructure and the same edition of the database on the new nodes.
      - data: Create a standby database there with RMAN (`DUPLICATE FROM ACTIVE DATABASE`).
      - data: At the cutover, check that `VALIDATE DATABASE` reports the standby ready, and switch over to it.
    beside: true
    rank: 60
    source: >-
      Oracle Database 18c, Migrating Non-CDBs to New Hardware with the Same Operating System and Release, 2018-09, read in part;
      Oracle Data Guard Broker 26ai, Performing a Switchover Operation, and VALIDATE DATABASE; undated
    address: https://docs.oracle.com/en/database/oracle/oracle-database/18/spmss/checklist-for-preparing-active-db-duplication.html

  - field: nodes.os.minor_release
    before: {cluster.service: oracle-clusterware}
    steps:
      - do: "One node at a time: relocate its services."
      - do: Run `crsctl disable crs` and `crsctl stop crs`.
      - do: Update the node, and relink.
      - do: Enable and start Clusterware again.
    rolling: true
    impact: node-restart
    rank: 10
    source: Oracle Grid Infrastructure 18c Installation Guide, Upgrading Operating System for an Oracle Grid Infrastructure Server; undated
    address: https://docs.oracle.com/en/database/oracle/oracle-database/18/cwlin/upgrading-os-on-oracle-grid-infrastructure-server.html

upgrade_paths:
  - field: workload.release
    before: {workload.release: {at_most: oracle-database-11.1}}
    after: {workload.release: {at_least: oracle-database-19c}}
    via: {workload.release: oracle-database-12.1}
    beside: true
    why: Releases before 11.2.0.4 need an intermediate release, such as 12.1.0.2, to reach 19c.
    source: Oracle Database 19c Upgrade Guide, Oracle Database Releases That Support Direct Upgrade; undated
    address: https://docs.oracle.com/pls/topic/lookup?ctx=en/database/oracle/oracle-database/19/upgrd&id=UPGRD-GUID-7AA90913-D8AB-4EBA-944F-31FA01D6BE5D

  - field: workload.release
    before: {workload.release: {below: oracle-database-19c}}
    after: {workload.release: oracle-database-26ai}
    via: {workload.release: oracle-database-19c}
    beside: true
    why: Only 19c and 21c can be upgraded directly to 26ai.
    source: Oracle AI Database 26ai Upgrade Guide, Oracle Database Releases That Support Direct Upgrade; undated
    address: https://docs.oracle.com/en/database/oracle/oracle-database/26/upgrd/oracle-database-releases-that-support-direct-upgrade.html

  - field: workload.release
    before: {workload.topology: real-application-clusters, cluster.service: oracle-clusterware, cluster.version: {below: "19"}}
    after: {workload.release: oracle-database-19c}
    via: {cluster.version: "19"}
    why: Upgrade Grid Infrastructure first, on all nodes; it must be at least as new as the database.
    source: Oracle RAC 19c Installation Guide, Oracle RAC Upgrade Checklist; undated
    address: https://docs.oracle.com/en/database/oracle/oracle-database/19/rilin/oracle-rac-upgrade-checklist.html

  - field: workload.release
    before: {workload.topology: real-application-clusters, cluster.service: oracle-clusterware, cluster.version: {below: "21"}}
    after: {workload.release: oracle-database-21c}
    via: {cluster.version: "21"}
    why: Upgrade Grid Infrastructure first, on all nodes; it must be at least as new as the database.
    source: Oracle RAC 19c Installation Guide, Oracle RAC Upgrade Checklist; undated
    address: https://docs.oracle.com/en/database/oracle/oracle-database/19/rilin/oracle-rac-upgrade-checklist.html

  - field: workload.release
    before: {workload.topology: real-application-clusters, cluster.service: oracle-clusterware, cluster.version: {below: "23"}}
    after: {workload.release: oracle-database-26ai}
    via: {cluster.version: "23"}
    why: Upgrade Grid Infrastructure first, on all nodes; it must be at least as new as the database.
    source: Oracle RAC 19c Installation Guide, Oracle RAC Upgrade Checklist; undated
    address: https://docs.oracle.com/en/database/oracle/oracle-database/19/rilin/oracle-rac-upgrade-checklist.html

procedure_notes:
  - field: workload.release
    before: {workload.release: oracle-database-11.2}
    after: {workload.release: oracle-database-19c}
    says: A direct upgrade from 11.2 to 19c needs 11.2.0.4.
    requires: {workload.version: {at_least: "11.2.0.4"}}
    source: Oracle Database 19c Upgrade Guide, Oracle Database Releases That Support Direct Upgrade; undated
    address: https://docs.oracle.com/pls/topic/lookup?ctx=en/database/oracle/oracle-database/19/upgrd&id=UPGRD-GUID-7AA90913-D8AB-4EBA-944F-31FA01D6BE5D

  - field: workload.release
    before: {workload.release: oracle-database-12.1}
    after: {workload.release: oracle-database-19c}
    says: A direct upgrade from 12.1 to 19c needs 12.1.0.2.
    requires: {workload.version: {at_least: "12.1.0.2"}}
    source: Oracle Database 19c Upgrade Guide, Oracle Database Releases That Support Direct Upgrade; undated
    address: https://docs.oracle.com/pls/topic/lookup?ctx=en/database/oracle/oracle-database/19/upgrd&id=UPGRD-GUID-7AA90913-D8AB-4EBA-944F-31FA01D6BE5D

  - field: workload.release
    before: {workload.topology: real-application-clusters, cluster.service: oracle-clusterware}
    after: {workload.release: oracle-database-19c}
    says: Upgrade Grid Infrastructure first, on all nodes; it must be at least as new as the database.
    requires: {cluster.version: {at_least: "19"}}
    source: Oracle RAC 19c Installation Guide, Oracle RAC Upgrade Checklist; undated
    address: https://docs.oracle.com/en/database/oracle/oracle-database/19/rilin/oracle-rac-upgrade-checklist.html

  - field: workload.release
    before: {workload.topology: real-application-clusters, cluster.service: oracle-clusterware}
    after: {workload.release: oracle-database-21c}
    says: Upgrade Grid Infrastructure first, on all nodes; it must be at least as new as the database.
    requires: {cluster.version: {at_least: "21"}}
    source: Oracle RAC 19c Installation Guide, Oracle RAC Upgrade Checklist; undated
    address: https://docs.oracle.com/en/database/oracle/oracle-database/19/rilin/oracle-rac-upgrade-checklist.html

  - field: workload.release
    before: {workload.topology: real-application-clusters, cluster.service: oracle-clusterware}
    after: {workload.release: oracle-database-26ai}
    says: Upgrade Grid Infrastructure first, on all nodes; it must be at least as new as the database.
    requires: {cluster.version: {at_least: "23"}}
    source: Oracle RAC 19c Installation Guide, Oracle RAC Upgrade Checklist; undated
    address: https://docs.oracle.com/en/database/oracle/oracle-database/19/rilin/oracle-rac-upgrade-checklist.html

  - field: workload.release
    before: {workload.topology: real-application-clusters}
    steps:
      - before: Upgrade Grid Infrastructure first, on all nodes; it must be at least as new as the database.
    source: Oracle RAC 19c Installation Guide, Oracle RAC Upgrade Checklist; undated
    address: https://docs.oracle.com/en/database/oracle/oracle-database/19/rilin/oracle-rac-upgrade-checklist.html

  - field: workload.release
    before: {workload.topology: real-application-clusters}
    beside: true
    steps:
      - before: Give the new cluster a Grid Infrastructure that is at least as new as the database.
    source: Oracle RAC 19c Installation Guide, Oracle RAC Upgrade Checklist; undated
    address: https://docs.oracle.com/en/database/oracle/oracle-database/19/rilin/oracle-rac-upgrade-checklist.html

  # The other procedures for Linux also offer to reinstall a node.
  - field: nodes.os.release
    before: {cluster.service: oracle-clusterware, nodes.os.release: {family: [oracle-linux, rhel, sles]}}
    steps:
      - warning: When you reinstall a node, the installer can erase the cluster's shared disks, such as those of ASM. Detach them from that node first.
    source: >-
      Red Hat Enterprise Linux 10, Kickstart command clearpart, on an installer that reaches attached storage; undated; detaching the disks
      is our own advice
    address: https://docs.redhat.com/en/documentation/red_hat_enterprise_linux/10/install-clearpart

  - field: nodes.os.release
    before: {cluster.service: oracle-clusterware, nodes.os.release: oracle-linux-7}
    after: {nodes.os.release: {at_least: oracle-linux-9}}
    steps:
      - before: This skips a release of Linux. Confirm with Oracle that the cluster may run both releases meanwhile.
    source: our own advice; no document of Oracle's on skipping a release was found
    no_vendor_document: true

  - field: nodes.os.release
    before: {cluster.service: oracle-clusterware, nodes.os.release: oracle-linux-8}
    after: {nodes.os.release: oracle-linux-10}
    steps:
      - before: This skips a release of Linux. Confirm with Oracle that the cluster may run both releases meanwhile.
    source: our own advice; no document of Oracle's on skipping a release was found
    no_vendor_document: true

  - field: nodes.os.release
    before: {cluster.service: oracle-clusterware, nodes.os.release: {family: oracle-linux}}
    after: {nodes.os.release: oracle-linux-8}
    steps:
      - before: Read Leapp's limits on third-party cluster software, and its section on Oracle Database. You may have to reinstall instead.
    source: Oracle Linux 8, Upgrading Systems With Leapp, About Leapp; undated, read in part
    address: https://docs.oracle.com/en/operating-systems/oracle-linux/8/leapp/leapp-AboutLeapp.html

  - field: workload.release
    before: {uses: data-guard}
    steps:
      - before: Give each physical standby a new Oracle home with the new release.
      - do: Disable fast-start failover, and stop the Data Guard broker.
        if_resumed: If the database still has the old release
      - do: Mount the standbys from the new home, and start Redo Apply. Do not open them until the primary's upgrade is complete.
      - after: Check that the standbys apply the primary's redo, which upgrades them.
      - after: Start the broker, and enable fast-start failover, if you used them.
    source: Oracle Database 23ai Upgrade Guide, Upgrading Oracle Database with a Physical Standby Database in Place; undated, read in a copy
    address: https://docs.oracle.com/en/database/oracle/oracle-database/23/upgrd/upgrading-oracle-database-physical-standby-data-guard.html

  - field: [nodes.os.release, nodes.os.service_pack, nodes.os.minor_release]
    before: {uses: data-guard}
    steps:
      - do: Begin with the standbys; leave the primary for now.
      - wait: Check that redo transport and apply are on, and that `VALIDATE DATABASE` reports a standby ready.
      - then: Switch over to it, and repeat the work on the former primary.
        if_resumed: If the primary is not upgraded yet
    source: Oracle Data Guard Broker 26ai, Performing a Switchover Operation, and VALIDATE DATABASE; undated
    address: https://docs.oracle.com/en/database/oracle/oracle-database/26/dgbkr/scenario-9-performing-switchover-operation.html

  - field: nodes.os.release
    before: {uses: data-guard}
    beside: true
    steps:
      - after: Give the new primary its own standby, and check it with `VALIDATE DATABASE` before you rely on it.
    source: Oracle Data Guard Broker 26ai, Performing a Switchover Operation, and VALIDATE DATABASE; undated
    address: https://docs.oracle.com/en/database/oracle/oracle-database/26/dgbkr/scenario-9-performing-switchover-operation.html

  - field: workload.release
    kind: warning
    before: {workload.release: {below: oracle-database-12.2}}
    after: {workload.release: {at_least: oracle-database-12.2}}
    says: Accounts with only a 10G password (`DBA_USERS.PASSWORD_VERSIONS`) are locked out. Reset those first.
    source: Oracle Database 21c, Understanding Password Case Sensitivity and Upgrades; undated
    address: https://docs.oracle.com/en/database/oracle/oracle-database/21/spucs/db-preparation-tasks-before-starting-db-upgrades.html

  - field: workload.release
    kind: warning
    before: {workload.release: {below: oracle-database-21c}}
    after: {workload.release: {at_least: oracle-database-21c}}
    says: Accounts with only a 10G password (`DBA_USERS.PASSWORD_VERSIONS`) are locked out. Reset those first.
    source: Oracle Database 21c, Understanding Password Case Sensitivity and Upgrades; undated
    address: https://docs.oracle.com/en/database/oracle/oracle-database/21/spucs/db-preparation-tasks-before-starting-db-upgrades.html

  - field: workload.release
    kind: way-back
    before: {workload.product: oracle-database}
    says: A downgrade, but only until you raise `COMPATIBLE`.
    source: Oracle Database 21c Reference, COMPATIBLE; undated
    address: https://docs.oracle.com/en/database/oracle/oracle-database/21/refrn/COMPATIBLE.html

  - field: workload.release
    kind: way-back
    before: {workload.release: {below: oracle-database-21c}}
    after: {workload.release: {at_least: oracle-database-21c}}
    says: Once a non-CDB is converted, only a backup or a copy of its data files.
    source: Oracle Database 19c, Non-CDB to PDB Upgrade Guidelines and Examples; undated
    address: https://docs.oracle.com/en/database/oracle/oracle-database/19/spucs/non-cdb-pdb-upgrade-guidelines-and-examples.html

  # Oracle's public guide names no minimum for these two. The reports are of failures before 19.11.
  - field: nodes.os.release
    kind: warning
    after: {workload.release: oracle-database-19c, nodes.os.release: [rhel-8, oracle-linux-8]}
    requires: {workload.version: {at_least: "19.11"}}
    says: Apply a current Release Update to each Grid and database home first; 19.3 does not recognise this system. Look up the minimum in My Oracle Support (Doc ID 2668780.1).
    source: ansible-oracle, pull requests 234 (oravirt) and 84 (opitzconsulting), 2021; a secondary source
    address: https://github.com/oravirt/ansible-oracle/pull/234
    no_vendor_document: true

  - field: nodes.os.release
    kind: warning
    after: {workload.release: oracle-database-19c, nodes.os.release: [rhel-9, oracle-linux-9]}
    requires: {workload.version: {at_least: "19.19"}}
    says: Each Grid and database home of 19c needs Release Update 19.19 or later first.
    source: Oracle Grid Infrastructure and Database 19c Installation Guides, on the supported distributions for x86-64; undated
    address: https://docs.oracle.com/en/database/oracle/oracle-database/19/cwlin/supported-red-hat-enterprise-linux-9-distributions-x86-64-19c.html
