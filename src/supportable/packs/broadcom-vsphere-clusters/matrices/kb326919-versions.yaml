matrix: kb326919.versions
document: KB326919
section: Table 1
words: Red Hat Version, Minimum vSphere version
unlisted: unknown
unlisted_why: >-
  The table shows what was qualified, and rules out older versions. The copy is undated and ends at RHEL 9; look up later releases.
columns: [nodes.os.release, nodes.os.minor_release, nodes.hypervisor_version]
rows:
  - {id: rhel-7-to-9, nodes.os.release: [rhel-7, rhel-8, rhel-9]}
  - {id: before-rhel-7, nodes.os.release: [rhel-5, rhel-6], listed: false}
  - {id: before-rhel-7.9, nodes.os.release: rhel-7, nodes.os.minor_release: {below: 9}, listed: false}
  - {id: before-rhel-8.2, nodes.os.release: rhel-8, nodes.os.minor_release: {below: 2}, listed: false}
  - {id: before-vsphere-7.0.3, nodes.hypervisor_version: {below: "7.0.3"}, listed: false}
