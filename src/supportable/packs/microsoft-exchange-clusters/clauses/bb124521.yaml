document: bb124521

applies: {workload.product: exchange-server, workload.release: "2007", workload.topology: cluster-continuous-replication, cluster.service: mscs}

clauses:
  - id: bb124521.no-special-hardware
    kind: statement
    says: Cluster continuous replication requires no special hardware and no shared storage; KB 810986 makes no such exception for the cluster hardware.
    section: opening
    words: Has no special hardware requirements
    asked:
      - Exchange 2007 CCR hardware requirements
      - Does Exchange 2007 CCR need a SAN?
      - We only have ordinary servers with local disks, can we build CCR?
      - Must cluster continuous replication hardware be on the cluster HCL?

  - id: bb124521.one-or-two-datacentres
    kind: statement
    says: Cluster continuous replication may span one or two datacentres.
    section: opening
    words: Can be deployed in one or two datacenter configurations
    applies: {cluster.geographically_dispersed: true}
    stance: allowed
    asked:
      - Stretched CCR across datacenters for DR
      - Can Exchange 2007 CCR nodes be in two locations?
      - We want the passive CCR node at our DR site, is that possible?
      - Does continuous replication work as a geo cluster between data centers?
