# The first releases in which SBD is supported.
matrix: article-2800691.releases
document: article-2800691
section: Policies, Available/Supported Releases
words: Supported by Red Hat with RHEL 6.8 or later
unlisted: unknown
unlisted_why: The copies that were read cover RHEL 6 to 9; look up later releases in the article.
columns: [nodes.os.release, nodes.os.minor_release, nodes.cluster_stack_version]
rows:
  - {id: rhel-6-to-9, nodes.os.release: [rhel-6, rhel-7, rhel-8, rhel-9]}
  # The procedure for SBD is for "RHEL 7 or higher" (article-3099231), and article 7137046 names SBD for RHEL 7 to 10.
  - {id: rhel-10, nodes.os.release: rhel-10}
  - {id: rhel-7-before-1, nodes.os.release: rhel-7, nodes.os.minor_release: {below: 1}, listed: false}
  - {id: rhel-7-old-build, nodes.os.release: rhel-7, nodes.cluster_stack_version: {below: 1.1.12-22.el7}, listed: false}
  - {id: rhel-6-before-8, nodes.os.release: rhel-6, nodes.os.minor_release: {below: 8}, listed: false}
  - {id: rhel-6-old-build, nodes.os.release: rhel-6, nodes.cluster_stack_version: {below: 1.1.14-8.el6}, listed: false}
