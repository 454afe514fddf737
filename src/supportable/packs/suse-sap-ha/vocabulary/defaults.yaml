# Assumptions for facts that are not stated.

defaults:
  - says: the operating system mounts SAP's file systems
    when: {workload.product: [sap-s4hana, sap-netweaver], nodes.os.release: sles-16}
    assume: {workload.simple_mount: true}
    why: The guides for this release describe no other method.
    source: Supported High Availability Solutions by SLES for SAP Applications, 2026-08-07
    rank: 560

  - says: the SAP edition on every node
    when: {workload.product: [sap-hana, sap-s4hana, sap-netweaver], cluster.service: pacemaker, nodes.os.release: {family: sles}}
    assume: {nodes.os.edition: for-sap}
    why: SUSE's cluster solutions for SAP are part of SLES for SAP Applications.
    source: Supported High Availability Solutions by SLES for SAP Applications, 2026-08-07
    rank: 580

  - says: one SAP HANA system on the nodes
    when: {workload.topology: scale-out-system-replication, cluster.service: pacemaker, nodes.os.release: sles-15}
    assume: {nodes.hana_systems: [1, 0]}
    why: SUSE's scale-out guides do not allow a second one.
    source: SUSE, SAP HANA System Replication Scale-Out, Important prerequisites
    rank: 585
