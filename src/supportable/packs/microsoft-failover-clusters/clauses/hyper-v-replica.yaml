document: hyper-v-replica

applies: {all: [{workload.product: hyper-v}, {some: {nodes: {nodes.os.release: {at_least: windows-server-2016}}}}]}

clauses:
  - id: hyper-v-replica.hosts-and-clusters
    kind: statement
    says: Hyper-V Replica replicates virtual machines asynchronously between stand-alone hosts and clusters (with the Replica Broker), including without a domain if certificates are used, and from the replica to a third host.
    section: Key features of Hyper-V Replica
    words: replicate between single hosts, clustered hosts, or a combination of both
    stance: allowed
    asked:
      - Hyper-V Replica cluster to standalone
      - Can Hyper-V Replica work between workgroup hosts?
      - We want DR copies of clustered VMs at another site, do we need the broker role?
      - Is extended or chained VM replication to a third location possible?
      - Is Hyper-V replication synchronous
