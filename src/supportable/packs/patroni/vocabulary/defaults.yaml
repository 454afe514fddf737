# Assumptions for facts that are not stated.

defaults:
  - says: a version of Patroni that supports this PostgreSQL release
    when: {cluster.service: patroni}
    assume: {cluster.version: as-required}
    question: Which version of Patroni is it?
    if_so: Patroni is up to date
    why: If no version is stated, a current one is usually meant.
    source: our estimate
    rank: 470
