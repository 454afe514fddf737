matrix: workgroup-cluster.workloads
document: workgroup-cluster
section: Cluster workloads; Understand workgroup clusters
words: Workgroup clusters aren't supported for
unlisted: unknown
unlisted_why: The page lists a few supported and unsupported workloads, and says nothing about the others.
columns: [workload.product, workload.topology, nodes.os.release]
rows:
  - {id: availability-groups, workload.product: sql-server, workload.topology: availability-group}
  - {id: hyper-v, workload.product: hyper-v, nodes.os.release: windows-server-2025}
  - {id: hyper-v-before-2025, workload.product: hyper-v, nodes.os.release: {at_most: windows-server-2022}, listed: false}
  - {id: file-servers, workload.product: file-server, listed: false}
  - {id: failover-cluster-instances, workload.product: sql-server, workload.topology: failover-cluster-instance, listed: false}
  - {id: before-windows-server-2016, nodes.os.release: {at_most: windows-server-2012-r2}, listed: false}
