# What is assumed where nobody gave a fact.

defaults:
  - says: guests that are not suspended
    when: {cluster.service: primecluster, nodes.virtual: true}
    assume: {nodes.saved_state: false}
    why: The other nodes treat a suspended node as failed.
    source: our estimate
    rank: 550
