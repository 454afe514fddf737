document: stretch-clusters

clauses:
  - id: stretch-clusters.two-sites
    kind: statement
    says: >-
      The nodes of a cluster may be in two sites, each with its own storage, which Storage Replica keeps in sync (Datacenter edition; about
      5 ms round trip where it is synchronous). A cloud witness or a share in a third location keeps quorum when a site goes down.
    section: opening; Prerequisites
    words: These nodes and their storage should be located in separate physical sites
    applies:
      all:
        - {cluster.service: mscs, cluster.geographically_dispersed: true}
        - {not: {workload.product: exchange-server}}
        - {some: {nodes: {nodes.os.release: {at_least: windows-server-2016}}}}
    stance: allowed
    asked:
      - stretch cluster with Storage Replica
      - Can a Windows failover cluster span two datacenters?
      - We have a SAN in each location and want automatic DR failover, what latency and edition are needed?
      - Where should the witness of a multi-site geo cluster go?
