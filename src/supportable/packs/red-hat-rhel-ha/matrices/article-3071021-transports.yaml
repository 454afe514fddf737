# Which transport is supported on which release.
matrix: article-3071021.transports
document: article-3071021
section: Policies, knet transport and udpu transport
words: transport protocol is supported on all RHEL 8, 9 package releases
unlisted: unknown
unlisted_why: The article's statements on udp with multicast, and on udpu on RHEL 9 and 10, were not read; look them up in the article.
columns: [cluster.transport, nodes.os.release, nodes.corosync_version, nodes.cman_version]
rows:
  - {id: knet-from-rhel-8, cluster.transport: knet, nodes.os.release: [rhel-8, rhel-9, rhel-10]}
  - {id: knet-before-rhel-8, cluster.transport: knet, nodes.os.release: [rhel-6, rhel-7], listed: false}
  - {id: udpu-on-rhel-8, cluster.transport: udpu, nodes.os.release: rhel-8, listed: false}
  - {id: udpu-before-rhel-8, cluster.transport: udpu, nodes.os.release: [rhel-6, rhel-7]}
  - {id: udpu-on-rhel-6-old-corosync, cluster.transport: udpu, nodes.os.release: rhel-6, nodes.corosync_version: {below: 1.4.1-4.el6}, listed: false}
  - {id: udpu-on-rhel-6-old-cman, cluster.transport: udpu, nodes.os.release: rhel-6, nodes.cman_version: {below: 3.0.12.1-23.el6}, listed: false}
