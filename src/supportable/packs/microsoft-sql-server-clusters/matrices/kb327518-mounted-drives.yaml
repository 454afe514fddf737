matrix: kb327518.mounted-drives
document: KB327518
section: Mounted drives
words: For more information, see SQL Server support for mounted volumes
unlisted: unknown
unlisted_why: The policy rules out mounted drives, and the section that it refers to supports mount points.
columns: [cluster.mounted_volumes]
rows:
  - {id: drive-letters, cluster.mounted_volumes: false}
