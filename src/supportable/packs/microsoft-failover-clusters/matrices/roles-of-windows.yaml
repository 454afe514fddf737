matrix: create-failover-cluster.roles
document: create-failover-cluster
section: Create clustered roles in Failover Cluster Manager
words: clustered roles that you can configure in the High Availability Wizard
unlisted: unknown
unlisted_why: The page lists the roles in the wizard, without a print server, and does not say that there are no others.
columns: [workload.product, nodes.os.release]
rows:
  - {id: listed, workload.product: [file-server, hyper-v, dhcp-server]}
  # From cluster-migration-paths.
  - {id: print-servers, workload.product: print-server, nodes.os.release: [windows-server-2012, windows-server-2012-r2], listed: false}
