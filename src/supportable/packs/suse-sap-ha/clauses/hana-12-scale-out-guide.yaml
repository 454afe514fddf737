document: hana-12-scale-out-guide

applies: {all: [{cluster.service: pacemaker, workload.topology: scale-out-system-replication}, {every: {nodes: {nodes.os.release: sles-12}}}]}

clauses:
  - id: hana-12-scale-out-guide.from-sp2
    kind: statement
    says: Starting with SLES for SAP 12 SP2, a cluster may control a scale-out SAP HANA system at two sites.
    section: Scope of this documentation
    words: scale-out system replication cluster installed on two sites
    applies: {every: {nodes: {nodes.os.service_pack: {at_least: 2}}}}
    answers: [product-on-system]
    stance: allowed
    asked:
      - SAPHanaSR-ScaleOut supported on SLES 12?
      - Is HANA scale-out failover supported on SLES 12 SP1?
      - We run multi-host BW on SUSE 12 in two datacenters and want automatic takeover
      - Which minimum service pack allows clustering a distributed HANA?

  - id: hana-12-scale-out-guide.agents-and-service-pack
    kind: requirement
    says: On SLES 12, a scale-out SAP HANA system needs SAPHanaSR-ScaleOut and SP2 or later.
    section: Important prerequisites
    words: You need at least SAPHanaSR-ScaleOut version 0.161
    requires: {all: [{workload.hana_agents: sap-hana-sr}, {every: {nodes: {nodes.os.service_pack: {at_least: 2}}}}]}
    caps: requirement-not-met
    failed: On SLES 12, the scale-out SAP HANA system runs on a service pack before SP2, or uses agents other than SAPHanaSR-ScaleOut.
    fix: Use SAPHanaSR-ScaleOut on SLES for SAP 12 SP2 or later.
    why: The guide says that both are needed, and gives no support level.
    asked:
      - Which resource agents does HANA scale-out need on SLES 12?
      - SAPHanaSR-angi for a multi-host HANA on SUSE 12?
    examples:
      holds:
        - {workload: {topology: scale-out-system-replication, hana_agents: sap-hana-sr}, cluster: {service: pacemaker}, nodes: [{os: {release: sles-12, service_pack: 2}}, {os: {release: sles-12, service_pack: 3}}]}
      fails:
        - {workload: {topology: scale-out-system-replication, hana_agents: sap-hana-sr}, cluster: {service: pacemaker}, nodes: [{os: {release: sles-12, service_pack: 2}}, {os: {release: sles-12, service_pack: 1}}]}
        - {workload: {topology: scale-out-system-replication, hana_agents: sap-hana-sr-angi}, cluster: {service: pacemaker}, nodes: [{os: {release: sles-12, service_pack: 5}}]}
      unknown:
        - {workload: {topology: scale-out-system-replication}, cluster: {service: pacemaker}, nodes: [{os: {release: sles-12, service_pack: 5}}]}
      not-applicable:
        - {workload: {topology: scale-out-system-replication, hana_agents: sap-hana-sr}, cluster: {service: pacemaker}, nodes: [{os: {release: sles-12, service_pack: 5}}, {os: {release: sles-15, service_pack: 5}}]}
        - {workload: {topology: scale-out-system-replication, hana_agents: sap-hana-sr}, cluster: {service: serviceguard}, nodes: [{os: {release: sles-12, service_pack: 5}}]}
        - {workload: {topology: scale-up-system-replication, hana_agents: sap-hana-sr}, cluster: {service: pacemaker}, nodes: [{os: {release: sles-12, service_pack: 5}}]}

  - id: hana-12-scale-out-guide.performance-optimised
    kind: requirement
    says: On SLES 12, the secondary site of a scale-out SAP HANA system is used only for takeover (performance-optimised).
    section: Important prerequisites
    words: performance optimized setup as it is the only supported scenario
    requires: {workload.hana_scenario: {is_not: cost-optimised}}
    caps: non-supported
    failed: The scale-out SAP HANA system on SLES 12 is cost-optimised.
    fix: Do not run other systems on the secondary site.
    why: The guide supports no other scenario. Its edition for AWS says the same.
    asked:
      - Cost-optimized HANA scale-out on SLES 12?
      - May QAS run on the secondary site of a multi-host HANA on SUSE 12?
    examples:
      holds:
        - {workload: {topology: scale-out-system-replication, hana_scenario: performance-optimised}, cluster: {service: pacemaker}, nodes: [{os: {release: sles-12, service_pack: 5}}]}
      fails:
        - {workload: {topology: scale-out-system-replication, hana_scenario: cost-optimised}, cluster: {service: pacemaker}, nodes: [{os: {release: sles-12, service_pack: 5}}]}
      unknown:
        - {workload: {topology: scale-out-system-replication}, cluster: {service: pacemaker}, nodes: [{os: {release: sles-12, service_pack: 5}}]}
      not-applicable:
        - {workload: {topology: scale-out-system-replication, hana_scenario: cost-optimised}, cluster: {service: pacemaker}, nodes: [{os: {release: sles-12, service_pack: 5}}, {os: {release: sles-15, service_pack: 5}}]}
        - {workload: {topology: scale-out-system-replication, hana_scenario: cost-optimised}, cluster: {service: serviceguard}, nodes: [{os: {release: sles-12, service_pack: 5}}]}
        - {workload: {topology: scale-up-system-replication, hana_scenario: cost-optimised}, cluster: {service: pacemaker}, nodes: [{os: {release: sles-12, service_pack: 5}}]}
