# What is assumed where nobody gave a fact.

defaults:
  - says: guests that are not suspended
    when: {cluster.service: primecluster, nodes.virtual: true}
    assume: {nodes.saved_state: false}
    why: A node that is suspended has failed for the others.
    source: our estimate
    rank: 550
