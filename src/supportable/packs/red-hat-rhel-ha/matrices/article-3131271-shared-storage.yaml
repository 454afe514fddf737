# The supported types of shared disk for members on VMware.
matrix: article-3131271.shared-storage
document: article-3131271
section: Policies, Cluster-shared-storage configurations
words: Raw device mapping devices - using virtual or physical compatibility mode
unlisted: unknown
unlisted_why: The article expects the listed types to be compatible and says nothing about others; ask Red Hat.
columns: [cluster.shared_storage]
rows:
  - {id: listed-kinds, cluster.shared_storage: [rdm-virtual, rdm-physical, in-guest-iscsi, vmdk-multi-writer]}
