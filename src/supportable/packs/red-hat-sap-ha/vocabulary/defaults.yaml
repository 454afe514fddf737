# Assumptions for facts that are not stated.

defaults:
  - says: the resource agents for SAP HANA that come with the release
    when: {workload.product: sap-hana, cluster.service: pacemaker, nodes.os.release: [rhel-7, rhel-8, rhel-9]}
    assume: {workload.hana_agents: sap-hana-sr}
    why: No document that we read lists SAPHanaSR-angi before RHEL 9.4; its users usually say so.
    source: our estimate
    rank: 520

  - says: a RHEL for SAP subscription on every node
    when: {workload.product: [sap-hana, sap-s4hana], nodes.os.release: {family: rhel}}
    assume: {nodes.os.edition: for-sap}
    question: Does every node have a RHEL for SAP Solutions subscription?
    if_so: every node has a RHEL for SAP subscription
    why: The resource agents for SAP come from its repositories; Red Hat provides no support without it, so you are asked to confirm this.
    source: RHEL for SAP Solutions 9, Deploying SAP HANA scale-up system replication high availability, chapter 2
    rank: 570

  - says: the SAP edition on every node
    when: {workload.product: sap-netweaver, cluster.service: pacemaker, nodes.os.release: {family: rhel}}
    assume: {nodes.os.edition: for-sap}
    why: Red Hat describes these clusters among the guides of RHEL for SAP Solutions.
    source: Red Hat HA Solutions for SAP HANA, S/4HANA and NetWeaver based SAP Applications
    rank: 590
