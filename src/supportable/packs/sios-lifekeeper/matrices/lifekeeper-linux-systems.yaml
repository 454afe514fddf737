matrix: lifekeeper-linux.systems
document: lifekeeper-linux
section: Kernel updates
words: lists each supported distribution and version
unlisted: unknown
unlisted_why: Only the beginning of the table for 9.9.0 was read; see the support matrix for your version.
columns: [cluster.version, nodes.os.release, nodes.os.minor_release]
rows:
  - {id: rhel-7-and-8, cluster.version: ["9.9", "9.9.0"], nodes.os.release: [rhel-7, rhel-8]}
  - {id: rhel-9, cluster.version: ["9.9", "9.9.0"], nodes.os.release: rhel-9, nodes.os.minor_release: {at_most: 4}}
  - {id: centos-7, cluster.version: ["9.9", "9.9.0"], nodes.os.release: centos-7}
  - {id: centos-8, cluster.version: ["9.9", "9.9.0"], nodes.os.release: centos-8, nodes.os.minor_release: {at_most: 3}}
  - {id: oracle-linux-7, cluster.version: ["9.9", "9.9.0"], nodes.os.release: oracle-linux-7, nodes.os.minor_release: {at_most: 1}}
