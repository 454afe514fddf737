document: hana-scale-out-guide

applies: {all: [{cluster.service: pacemaker, workload.product: sap-hana, workload.topology: scale-out-system-replication}, {some: {nodes: {nodes.os.release: sles-15}}}]}

clauses:
  - id: hana-scale-out-guide.one-system
    kind: requirement
    says: The nodes of a scale-out SAP HANA system have one system (SID) installed.
    section: Important prerequisites
    words: The cost optimized and MCOS scenarios are currently not supported
    requires: {every: {nodes: {nodes.hana_systems: {at_most: 1}}}}
    caps: non-supported
    failed: "A node of a scale-out SAP HANA system has more than one system installed[: {nodes}]."
    fix: Move the other systems to machines outside the cluster.
    why: The guide says that only one SID is installed, and that the other scenarios are not supported.
    asked:
      - A second SID on HANA scale-out nodes under SLES?
      - MCOS with SAPHanaSR-ScaleOut
    examples:
      holds:
        - {workload: {product: sap-hana, topology: scale-out-system-replication}, cluster: {service: pacemaker}, nodes: [{os: {release: sles-15}, hana_systems: 1}, {os: {release: rhel-8}, hana_systems: 0}]}
      fails:
        - {workload: {product: sap-hana, topology: scale-out-system-replication}, cluster: {service: pacemaker}, nodes: [{os: {release: sles-15}, hana_systems: 1}, {os: {release: sles-15}, hana_systems: 2}]}
      unknown:
        - {workload: {product: sap-hana, topology: scale-out-system-replication}, cluster: {service: pacemaker}, nodes: [{os: {release: sles-15}}]}
      not-applicable:
        - {workload: {product: sap-hana, topology: scale-up-system-replication}, cluster: {service: pacemaker}, nodes: [{os: {release: sles-15}, hana_systems: 2}]}
        - {workload: {product: sap-hana, topology: scale-out-system-replication}, cluster: {service: pacemaker}, nodes: [{os: {release: sles-12}, hana_systems: 2}]}
        - {workload: {product: sap-hana, topology: scale-out-system-replication}, cluster: {service: serviceguard}, nodes: [{os: {release: sles-15}, hana_systems: 2}]}
        - {workload: {product: other, topology: scale-out-system-replication}, cluster: {service: pacemaker}, nodes: [{os: {release: sles-15}}]}

  - id: hana-scale-out-guide.one-failover-group
    kind: statement
    says: A scale-out SAP HANA system has one failover group, and one active master name server at each site.
    section: Important prerequisites
    words: scale-out system must have only one failover group
    level_words: supports scale-out (multiple-box to multiple-box) system replication with the following configurations
    stance: required
    asked:
      - Several failover groups in HANA scale-out on SLES?
      - How many master name servers may a site have under SAPHanaSR?

  - id: hana-scale-out-guide.as-for-scale-up
    kind: statement
    says: >-
      A scale-out SAP HANA system does not start at boot, starts in the same way on all nodes (systemd or SystemV), and replicates to at
      most one site outside the cluster.
    section: Important prerequisites
    words: instances during system boot must be switched off
    level_words: supports scale-out (multiple-box to multiple-box) system replication with the following configurations
    stance: required
    asked:
      - Autostart for HANA scale-out in a SUSE cluster?
      - Two DR sites behind a scale-out cluster on SLES
