document: doc-sleha-geo

applies: {all: [{cluster.service: pacemaker}, {some: {nodes: {nodes.os.release: sles-15}}}]}

clauses:
  - id: doc-sleha-geo.arbitrator
    kind: statement
    says: >-
      A Geo cluster with an even number of sites needs an arbitrator for automatic failover, otherwise its tickets are moved manually; each
      site and the arbitrator may have a different architecture.
    section: Other requirements and recommendations
    words: use an arbitrator for handling automatic failover of tickets
    asked:
      - Booth arbitrator required on SUSE?
      - Can a two-site Geo cluster work without a third location?
      - We have only two datacenters and would grant tickets manually
      - May the booth witness be x86 while the SLES sites run on Power?
