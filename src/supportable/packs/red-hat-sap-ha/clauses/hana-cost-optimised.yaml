document: hana-cost-optimised

applies: {cluster.service: pacemaker, workload.product: sap-hana}

clauses:
  - id: hana-cost-optimised.from-8.2
    kind: requirement
    says: A cost-optimised scale-up SAP HANA system is supported starting with RHEL 8.2.
    section: Introduction
    words: supported with RHEL 8.2 and higher releases for SAP HANA
    applies: {all: [{workload.hana_scenario: cost-optimised, workload.topology: scale-up-system-replication}, {some: {nodes: {nodes.os.release: {at_least: rhel-8}}}}]}
    requires: {not: {some: {nodes: {nodes.os.release: rhel-8, nodes.os.minor_release: {below: 2}}}}}
    caps: no-assistance
    failed: A cost-optimised SAP HANA system runs on RHEL 8.0 or 8.1.
    fix: Update to RHEL 8.2 or later.
    why: The post states the first supported release, and does not mention RHEL 7.
    stance: allowed
    asked:
      - Cost-optimized HANA supported on RHEL?
      - Can QAS run on the HANA secondary with RHEL 8.1?
      - We want to use the idle HSR standby for a dev system under Red Hat
      - Which minimum release allows non-production on the takeover node?
    examples:
      holds:
        - {workload: {product: sap-hana, hana_scenario: cost-optimised, topology: scale-up-system-replication}, cluster: {service: pacemaker}, nodes: [{os: {release: rhel-8, minor_release: 2}}]}
        - {workload: {product: sap-hana, hana_scenario: cost-optimised, topology: scale-up-system-replication}, cluster: {service: pacemaker}, nodes: [{os: {release: rhel-9, minor_release: 1}}]}
      fails:
        - {workload: {product: sap-hana, hana_scenario: cost-optimised, topology: scale-up-system-replication}, cluster: {service: pacemaker}, nodes: [{os: {release: rhel-8, minor_release: 1}}]}
        - {workload: {hana_scenario: cost-optimised, topology: scale-up-system-replication}, cluster: {service: pacemaker}, nodes: [{os: {release: rhel-8, minor_release: 1}}, {os: {minor_release: 1}}]}
      unknown:
        - {workload: {product: sap-hana, hana_scenario: cost-optimised, topology: scale-up-system-replication}, cluster: {service: pacemaker}, nodes: [{os: {release: rhel-8}}]}
      not-applicable:
        - {workload: {product: sap-hana, topology: scale-up-system-replication}, cluster: {service: pacemaker}, nodes: [{os: {release: rhel-7, minor_release: 1}}]}
        - {workload: {product: sap-hana, hana_scenario: cost-optimised, topology: galera-cluster}, nodes: [{os: {release: rhel-8, minor_release: 2}}]}
        - {workload: {product: mysql, hana_scenario: cost-optimised, topology: scale-up-system-replication}, cluster: {service: pacemaker}, nodes: [{os: {minor_release: 2}}]}
        - {workload: {product: sap-hana, hana_scenario: cost-optimised, topology: scale-up-system-replication}, cluster: {service: serviceguard}, nodes: [{os: {release: rhel-8}}]}
        - {workload: {product: sap-hana, hana_scenario: performance-optimised, topology: scale-up-system-replication}, cluster: {service: pacemaker}, nodes: [{os: {release: rhel-8, minor_release: 3}}]}
