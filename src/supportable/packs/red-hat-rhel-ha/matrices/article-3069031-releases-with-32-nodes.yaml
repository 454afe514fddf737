# The first releases in which a cluster may have 32 members instead of 16.
matrix: article-3069031.releases-with-32-nodes
document: article-3069031
section: Policies, Maximum cluster size
words: "RHEL 8.1 and later: Support for up to 32 nodes"
unlisted: unknown
unlisted_why: >-
  The copies that were read cover RHEL 7 and 8 and refer to older releases, and the RHEL 9 and 10 guides state the same limit
  (rhel-9-remote-nodes, rhel-10-remote-nodes); look up later releases in the article.
columns: [nodes.os.release, nodes.os.minor_release]
rows:
  - {id: rhel-7-8-and-10, nodes.os.release: [rhel-7, rhel-8, rhel-10]}
  - {id: rhel-9, nodes.os.release: rhel-9}
  - {id: rhel-8-before-1, nodes.os.release: rhel-8, nodes.os.minor_release: {below: 1}, listed: false}
  - {id: rhel-7-before-7, nodes.os.release: rhel-7, nodes.os.minor_release: {below: 7}, listed: false}
  - {id: rhel-6, nodes.os.release: rhel-6, listed: false}
