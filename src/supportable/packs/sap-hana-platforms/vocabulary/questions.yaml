# Who is involved, and what must be answered before anything is called supported.

involved:
  any:
    - {workload.release: [sap-hana-1.0, sap-hana-2.0]}
    - {workload.product: sap-hana, nodes.os.architecture: [s390x, arm64]}
    - {workload.product: sap-hana, nodes.virtual: true}

not_covered:
  - field: workload.hana_scenario
    text: Is a {value} SAP HANA supported here?
