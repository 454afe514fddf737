document: extending-cluster-disks

applies: {all: [{cluster.service: mscs}, {not: {workload.product: exchange-server}}, {some: {nodes: {nodes.os.release: {at_least: windows-server-2008, at_most: windows-server-2012-r2}}}}]}

clauses:
  - id: extending-cluster-disks.online
    kind: statement
    says: A cluster disk may be extended, even online, if the storage can expand its LUN.
    section: How to extend an existing drive into free space
    words: You can do an online extension or an offline extension
    stance: allowed
    asked:
      - Expand cluster disk online
      - Can I grow a CSV or clustered volume without downtime?
      - We enlarged the LUN on the SAN, may I extend the partition with diskpart while in use?
      - Is resizing shared storage supported in a Windows failover cluster?
