# The options offered when a fact is asked for.

choices:
  - field: nodes.os.extended_support
    when: {nodes.os.release: {family: oracle-linux}}
    values: [none, extended-support]
    none: no, none
    rank: 50
