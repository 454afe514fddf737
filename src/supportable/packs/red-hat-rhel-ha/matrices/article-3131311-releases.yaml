# With which release and build OpenStack virtual machines are supported as members.
matrix: article-3131311.releases
document: article-3131311
section: Policies, Support for OpenStack VMs as RHEL High Availability members
words: RHBA-2022:7573 for pacemaker-2.1.4-5.el8 or later
unlisted: unknown
unlisted_why: The copy that was read covers RHEL 8.7 and 9; look up later releases in the article.
columns: [nodes.os.release, nodes.os.minor_release, nodes.cluster_stack_version]
rows:
  - {id: rhel-8-and-9, nodes.os.release: [rhel-8, rhel-9]}
  - {id: before-rhel-8, nodes.os.release: [rhel-6, rhel-7], listed: false}
  - {id: rhel-8-before-7, nodes.os.release: rhel-8, nodes.os.minor_release: {below: 7}, listed: false}
  - {id: rhel-8-old-build, nodes.os.release: rhel-8, nodes.cluster_stack_version: {below: 2.1.4-5.el8}, listed: false}
  - {id: rhel-9-old-build, nodes.os.release: rhel-9, nodes.cluster_stack_version: {below: 2.1.4-5.el9}, listed: false}
