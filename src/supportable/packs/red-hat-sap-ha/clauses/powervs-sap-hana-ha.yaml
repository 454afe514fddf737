document: powervs-sap-hana-ha

applies: {all: [{cluster.service: pacemaker, workload.product: sap-hana}, {some: {nodes: {nodes.os.release: rhel-9}}}]}

clauses:
  - id: powervs-sap-hana-ha.angi
    kind: requirement
    says: Starting with RHEL 9.4, the High Availability Add-On includes the SAPHanaSR-angi agents, in the sap-hana-ha package.
    section: Prerequisites
    words: minimum supported Red Hat Enterprise Linux (RHEL) version is RHEL 9.4
    applies: {workload.hana_agents: sap-hana-sr-angi}
    requires: {every: {nodes: {in_matrix: powervs-sap-hana-ha.releases}}}
    caps: other-scenario
    failed: No guide covers SAPHanaSR-angi on this release of RHEL.
    fix: Update to RHEL 9.4 or later, or use the classic agents.
    why: The guide names this release as the minimum.
    stance: allowed
    asked:
      - Is SAPHanaSR-angi available on RHEL?
      - Are the next generation HANA agents available on RHEL 8?
      - We want to replace resource-agents-sap-hana with the new interface, which release is needed?
      - Which Red Hat RPM ships the angi SAPHanaController?
    examples:
      holds:
        - {workload: {product: sap-hana, hana_agents: sap-hana-sr-angi}, cluster: {service: pacemaker}, nodes: [{os: {release: rhel-9, minor_release: 4}}]}
        - {workload: {product: sap-hana, hana_agents: sap-hana-sr-angi}, cluster: {service: pacemaker}, nodes: [{os: {release: rhel-9, minor_release: 6}}]}
      unknown:
        - {workload: {product: sap-hana, hana_agents: sap-hana-sr-angi}, cluster: {service: pacemaker}, nodes: [{os: {release: rhel-9, minor_release: 3}}]}
        - {workload: {product: sap-hana, hana_agents: sap-hana-sr-angi}, cluster: {service: pacemaker}, nodes: [{os: {release: rhel-9, minor_release: 4}}, {os: {release: rhel-8, minor_release: 10}}]}
      not-applicable:
        - {workload: {product: sap-hana, hana_agents: sap-hana-sr}, cluster: {service: pacemaker}, nodes: [{os: {release: rhel-9, minor_release: 2}}]}
        - {workload: {product: sap-hana, hana_agents: sap-hana-sr-angi}, cluster: {service: lifekeeper}, nodes: [{os: {release: rhel-9, minor_release: 4}}]}
        - {workload: {product: sap-hana, hana_agents: sap-hana-sr-angi}, cluster: {service: pacemaker}, nodes: [{os: {release: rhel-8, minor_release: 10}}]}
        - {workload: {product: other, hana_agents: sap-hana-sr-angi}, cluster: {service: pacemaker}, nodes: [{os: {release: rhel-9}}]}
