# The options offered when a fact is asked for.

choices:
  - field: nodes.os.edition
    when: {nodes.os.release: {family: sles}}
    options:
      - {text: SLES, facts: {nodes.os.edition: standard}}
      - {text: SLES for SAP Applications, facts: {nodes.os.edition: for-sap}}
    rank: 10

  - field: nodes.os.extended_support
    when: {nodes.os.release: {family: sles}}
    values: [none, ltss, espos]
    none: no, none
    rank: 30
