document: infoscale-7.1-fencing

applies: {cluster.service: veritas-cluster-server, cluster.version: {at_least: "7.1", below: "7.2"}}

clauses:
  - id: infoscale-7.1-fencing.without-reservations
    kind: statement
    says: >-
      In virtual machines without SCSI-3 persistent reservations, the InfoScale 7.1 cluster file system needs fencing by coordination point
      servers or by majority.
    section: About I/O fencing for SFCFSHA in virtual machines that do not support SCSI-3 PR
    words: requires you to configure non-SCSI-3 I/O fencing in such environments
    stance: required
    asked:
      - InfoScale fencing in VMs without SCSI-3 reservations
      - Do I need CP servers for SFCFSHA on VMware?
      - Is majority-based fencing allowed with Veritas?
