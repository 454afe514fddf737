matrix: clustering-requirements.kinds-of-disks
document: clustering-requirements
section: Storage
words: When you use native disk support included in failover clustering
unlisted: unknown
unlisted_why: The page says nothing about dynamic disks under a third-party volume manager.
columns: [nodes.cluster_disks, nodes.storage_foundation]
rows:
  - {id: basic, nodes.cluster_disks: [basic, none]}
  - {id: dynamic, nodes.cluster_disks: dynamic, nodes.storage_foundation: false, listed: false}
