# The first releases in which a quorum device is supported.
matrix: node-2823861.releases
document: node-2823861
section: Policies, Available/Supported Releases
words: using releases corosync-qdevice-2.4.0-9.el7 and corosync-qnetd-2.4.0-9.el7 or later
unlisted: unknown
unlisted_why: The copies that were read cover RHEL 7, 8 and 9; look up other releases in the document.
columns: [nodes.os.release, nodes.os.minor_release, nodes.qdevice_version]
rows:
  - {id: rhel-7-to-9, nodes.os.release: [rhel-7, rhel-8, rhel-9]}
  # The guide of RHEL 10 recommends one (rhel-10-quorum-devices).
  - {id: rhel-10, nodes.os.release: rhel-10}
  - {id: rhel-7-before-4, nodes.os.release: rhel-7, nodes.os.minor_release: {below: 4}, listed: false}
  - {id: rhel-7-old-build, nodes.os.release: rhel-7, nodes.qdevice_version: {below: 2.4.0-9.el7}, listed: false}
