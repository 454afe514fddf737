document: rhel-for-sap-repositories

applies:
  all:
    - {cluster.service: pacemaker}
    - {some: {nodes: {nodes.os.release: {at_least: rhel-8}}}}

clauses:
  - id: rhel-for-sap-repositories.fixes-come-with-the-next-minor-release
    kind: statement
    says: >-
      Fixes for a minor release may be delivered only in the next minor release, six months later; staying on one for longer requires
      Extended Update Support or Update Services for SAP.
    section: Chapter 1, Overview
    words: Red Hat offers a new RHEL minor release every 6 months
    asked:
      - Do I need EUS or E4S to stay on a RHEL point release?
      - Will a bug fix be backported to my current minor version?
      - We pinned releasever for HANA and no longer receive errata
      - How long might we wait for a patch without updating to the next dot release?
