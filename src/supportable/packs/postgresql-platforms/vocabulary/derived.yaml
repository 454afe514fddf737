# Facts that are derived from other facts.

derived:
  - when: {workload.release: {family: postgresql}}
    then: {workload.product: postgresql}
    why: the release belongs to this product
    formerly: the release is one of it
    usual: true
    rank: 70
