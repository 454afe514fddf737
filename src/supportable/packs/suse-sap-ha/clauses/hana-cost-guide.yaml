document: hana-cost-guide

applies: {all: [{cluster.service: pacemaker, workload.product: sap-hana, workload.topology: scale-up-system-replication, workload.hana_scenario: cost-optimised}, {some: {nodes: {nodes.os.release: sles-15}}}]}

clauses:
  - id: hana-cost-guide.from-sp2
    kind: requirement
    says: A cost-optimised SAP HANA system with the classic agents runs on SLES for SAP 15 SP2 or later.
    section: Supported scenarios and prerequisites
    words: "[at least SLES for SAP 15 SP2 is needed]"
    effective: {from: "2022-03-09"}
    applies: {workload.hana_agents: sap-hana-sr}
    requires: {every: {nodes: {nodes.os.service_pack: {at_least: 2}}}}
    caps: requirement-not-met
    failed: A cost-optimised SAP HANA system runs on SLES 15 before SP2.
    fix: Upgrade the nodes to a later service pack.
    why: The guide says that it is needed, and gives no support level.
    asked:
      - Oldest SLES 15 service pack for cost-optimized HANA?
      - QA on the HANA secondary with SLES 15 SP1
    examples:
      holds:
        - {workload: {product: sap-hana, topology: scale-up-system-replication, hana_scenario: cost-optimised, hana_agents: sap-hana-sr}, cluster: {service: pacemaker}, nodes: [{os: {release: sles-15, service_pack: 2}}]}
        - {workload: {product: sap-hana, topology: scale-up-system-replication, hana_scenario: cost-optimised, hana_agents: sap-hana-sr}, cluster: {service: pacemaker}, nodes: [{os: {release: sles-15, service_pack: 7}}]}
      fails:
        - {workload: {product: sap-hana, topology: scale-up-system-replication, hana_scenario: cost-optimised, hana_agents: sap-hana-sr}, cluster: {service: pacemaker}, nodes: [{os: {release: sles-15, service_pack: 1}}, {os: {release: sles-15, service_pack: 2}}]}
        - {workload: {product: sap-hana, topology: scale-up-system-replication, hana_scenario: cost-optimised, hana_agents: sap-hana-sr}, cluster: {service: pacemaker}, nodes: [{os: {release: sles-15, service_pack: 1}}, {os: {release: rhel-8}}]}
      unknown:
        - {workload: {product: sap-hana, topology: scale-up-system-replication, hana_scenario: cost-optimised, hana_agents: sap-hana-sr}, cluster: {service: pacemaker}, nodes: [{os: {release: sles-15}}]}
      not-applicable:
        - {workload: {product: sap-hana, topology: scale-up-system-replication, hana_scenario: cost-optimised, hana_agents: sap-hana-sr}, cluster: {service: pacemaker}, nodes: [{os: {release: sles-12, service_pack: 1}}]}
        - {workload: {product: sap-hana, topology: scale-up-system-replication, hana_scenario: cost-optimised, hana_agents: sap-hana-sr}, cluster: {service: serviceguard}, nodes: [{os: {release: sles-15, service_pack: 1}}]}
        - {workload: {product: sap-hana, topology: scale-up-system-replication, hana_scenario: cost-optimised, hana_agents: sap-hana-sr-angi}, cluster: {service: pacemaker}, nodes: [{os: {release: sles-15, service_pack: 1}}]}
        - {workload: {product: sap-hana, topology: scale-up-system-replication, hana_scenario: performance-optimised, hana_agents: sap-hana-sr}, cluster: {service: pacemaker}, nodes: [{os: {release: sles-15, service_pack: 1}}]}
        - {workload: {product: sap-hana, topology: scale-out-system-replication, hana_scenario: cost-optimised, hana_agents: sap-hana-sr}, cluster: {service: pacemaker}, nodes: [{os: {release: sles-15, service_pack: 1}}]}
        - {workload: {product: other, topology: scale-up-system-replication, hana_scenario: cost-optimised}, cluster: {service: pacemaker}, nodes: [{os: {release: sles-15, service_pack: 1}}]}

  - id: hana-cost-guide.one-replicated-system
    kind: statement
    says: >-
      A cost-optimised cluster hosts one replicated SAP HANA pair and one non-replicated database; several SIDs (MCOS) are not supported.
    section: Supported scenarios and prerequisites
    words: Multi-SID (MCOS) is not supported together with the cost optimized scenario
    stance: not-allowed
    asked:
      - Two QA databases on the HANA secondary?
      - MCOS in a cost-optimized SUSE cluster
