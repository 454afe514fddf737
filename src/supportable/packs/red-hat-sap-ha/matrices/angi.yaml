matrix: powervs-sap-hana-ha.releases
document: powervs-sap-hana-ha
section: Prerequisites
words: minimum supported Red Hat Enterprise Linux (RHEL) version is RHEL 9.4
unlisted: unknown
unlisted_why: The minimum release is from IBM's guide; no Red Hat statement on earlier ones was found.
columns: [nodes.os.release, nodes.os.minor_release]
rows:
  - {id: from-9.4, nodes.os.release: rhel-9, nodes.os.minor_release: {at_least: 4}}
