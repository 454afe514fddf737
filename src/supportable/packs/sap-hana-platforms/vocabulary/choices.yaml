# The options offered when a fact is asked for.

choices:
  - field: workload.hana_scenario
    options:
      - {text: "no, it is used only for takeover", facts: {workload.hana_scenario: performance-optimised}}
      - {text: "yes, other systems run there", facts: {workload.hana_scenario: cost-optimised}}
    rank: 10

  - field: workload.topology
    when: {workload.product: sap-hana}
    values: [scale-up-system-replication, scale-out-system-replication]
    rank: 40
