document: hana-classic-guide

applies: {all: [{cluster.service: pacemaker, workload.product: sap-hana, workload.topology: scale-up-system-replication}, {some: {nodes: {nodes.os.release: sles-15}}}]}

clauses:
  - id: hana-classic-guide.no-manual-actions
    kind: statement
    says: SAP HANA is not started, stopped or taken over manually while the cluster controls it.
    section: Supported scenarios and prerequisites
    words: No manual actions must be performed
    effective: {from: "2024-09-26"}
    level_words: we limit the support to scale-up (single-box to single-box) system replication
    stance: required
    asked:
      - Can I run HDB stop while Pacemaker manages HANA on SLES?
      - Manual sr_takeover in a SUSE cluster
      - Our Basis team restarts the database without telling the cluster

  - id: hana-classic-guide.monitoring
    kind: statement
    says: The monitor operations of the SAP HANA resource agents are active.
    section: Supported scenarios and prerequisites
    words: The RA's monitoring operations need to be active
    effective: {from: "2022-03-17"}
    level_words: we limit the support to scale-up (single-box to single-box) system replication
    stance: required
    asked:
      - Can I disable the SAPHana monitor on SLES?
      - We removed the monitor op to avoid false takeovers

  - id: hana-classic-guide.colocation
    kind: statement
    says: No colocation constraint makes the primary SAP HANA follow another resource.
    section: Supported scenarios and prerequisites
    words: it is not allowed to define rules forcing an SAPHanaController
    effective: {from: "2022-03-17"}
    level_words: we limit the support to scale-up (single-box to single-box) system replication
    stance: not-allowed
    asked:
      - May the HANA primary follow another resource on SLES?
      - Which colocation constraints are allowed with SAPHanaSR?

  - id: hana-classic-guide.one-init-style
    kind: statement
    says: All nodes start SAP in the same way, either with systemd or with SystemV (sapinit).
    section: Supported scenarios and prerequisites
    words: all nodes in one Linux cluster need to use the same style
    effective: {from: "2023-04-06"}
    level_words: we limit the support to scale-up (single-box to single-box) system replication
    stance: required
    asked:
      - systemd integration for HANA on only one SUSE node?
      - Can sapinit and systemd be mixed in a HANA cluster?

  - id: hana-classic-guide.one-outside-replication
    kind: statement
    says: At most one system replication connection goes to an SAP HANA system outside the cluster.
    section: Supported scenarios and prerequisites
    words: Maximum one system replication
    effective: {from: "2022-03-17"}
    stance: required
    asked:
      - Two DR sites behind a SUSE HANA cluster?
      - How many replication targets may SAPHanaSR have outside Pacemaker?
