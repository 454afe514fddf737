# The options offered when a fact is asked for.

choices:
  - field: nodes.os.edition
    when: {nodes.os.release: {family: rhel}}
    options:
      - {text: RHEL, facts: {nodes.os.edition: standard}}
      - {text: RHEL for SAP Solutions, facts: {nodes.os.edition: for-sap}}
    rank: 20

  - field: nodes.os.extended_support
    when: {nodes.os.release: {family: rhel}}
    values: [none, els, eus, enhanced-eus, update-services-for-sap, extended-life-cycle-premium]
    none: no, none
    rank: 20

  - field: nodes.os.release
    when: {cluster.service: red-hat-cluster-suite}
    families: [rhel]
    rank: 30
