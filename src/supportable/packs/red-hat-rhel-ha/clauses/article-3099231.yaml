document: article-3099231

applies: {all: [{cluster.service: pacemaker, cluster.sbd: true}, {some: {nodes: {nodes.os.release: {at_least: rhel-7}}}}]}

clauses:
  - id: article-3099231.disk-is-optional
    kind: statement
    says: On RHEL 7 and later, SBD can be set up with or without a shared disk (poison pill); Red Hat recommends using a disk.
    section: Introduction
    words: Red Hat recommends including this feature for full fencing-coverage
    asked:
      - Diskless SBD on RHEL supported?
      - Does SBD need shared storage on Red Hat?
      - We have no SAN, can we use watchdog-only fencing?
      - Which is preferred, fence_sbd with a block device or self-fencing alone?
