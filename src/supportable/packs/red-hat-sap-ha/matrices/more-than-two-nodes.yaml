# The releases on which a scale-up cluster of SAP HANA may have more than two nodes.
matrix: course-rh445.more-than-two-nodes
document: course-rh445
section: Supported scenario
words: Two-node cluster only
unlisted: unknown
unlisted_why: The course is for RHEL 8.4 and mentions a RHEL 7 package; look up later releases in Red Hat's article 3397471.
columns: [nodes.os.release, nodes.os.minor_release]
rows:
  - {id: rhel-7, nodes.os.release: rhel-7, listed: false}
  - {id: up-to-8.4, nodes.os.release: rhel-8, nodes.os.minor_release: {at_most: 4}, listed: false}
