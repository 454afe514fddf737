# Assumptions for facts that are not stated.

defaults:
  - says: guests that are not suspended
    when: {cluster.service: primecluster, nodes.virtual: true}
    assume: {nodes.saved_state: false}
    why: The other nodes treat a suspended node as failed.
    source: our estimate
    rank: 550
