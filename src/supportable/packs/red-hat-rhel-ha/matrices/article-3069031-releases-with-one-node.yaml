# The first releases in which a cluster may have one member.
matrix: article-3069031.releases-with-one-node
document: article-3069031
section: Policies, Minimum cluster size
words: "RHEL 8.2 and later: Support for 1 or more nodes"
unlisted: unknown
unlisted_why: The rows cover every release.
columns: [nodes.os.release, nodes.os.minor_release]
rows:
  - {id: and-later}
  - {id: rhel-8-before-2, nodes.os.release: rhel-8, nodes.os.minor_release: {below: 2}, listed: false}
  - {id: before-rhel-8, nodes.os.release: {at_most: rhel-7}, listed: false}
