matrix: lifekeeper-linux-9.2.systems
document: lifekeeper-linux-9.2
section: Kernel updates
words: lists each supported distribution and version
unlisted: unknown
unlisted_why: Only the beginning of the table for 9.2 was read; see the support matrix for your version.
columns: [cluster.version, nodes.os.release, nodes.os.minor_release]
rows:
  - {id: rhel-5, cluster.version: "9.2", nodes.os.release: rhel-5}
  - {id: rhel-6, cluster.version: "9.2", nodes.os.release: rhel-6, nodes.os.minor_release: {at_most: 9}}
  - {id: rhel-7, cluster.version: "9.2", nodes.os.release: rhel-7, nodes.os.minor_release: {at_most: 4}}
