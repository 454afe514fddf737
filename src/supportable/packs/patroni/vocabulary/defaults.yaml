# What is assumed where nobody gave a fact.

defaults:
  - says: a version of Patroni that knows this PostgreSQL
    when: {cluster.service: patroni}
    assume: {cluster.version: as-required}
    question: Which version of Patroni is it?
    if_so: Patroni is up to date
    why: Who names no version means a current one.
    source: our estimate
    rank: 470
