# The options offered when a fact is asked for.

choices:
  - field: nodes.os.extended_support
    when: {nodes.os.release: {family: ubuntu}}
    values: [none, ubuntu-pro]
    none: no, none
    rank: 40
