document: powervs-tiebreaker

applies: {all: [{cluster.service: pacemaker}, {some: {nodes: {nodes.os.release: rhel-9, nodes.cloud: ibm-power-virtual-server}}}]}

clauses:
  - id: powervs-tiebreaker.supported
    kind: statement
    says: >-
      According to IBM, Red Hat supports clusters on Power Virtual Server, including clusters with one x86-64 node that only votes and runs
      no resources.
    section: Introduction
    words: RHEL supports the described configuration
    stance: allowed
    asked:
      - RHEL HA supported on PowerVS?
      - Can an x86 VM be the tiebreaker for a Power cluster in IBM Cloud?
      - We want a cheap Intel majority maker for our ppc64le HANA nodes
      - Does Red Hat accept a quorum-only member of different architecture on Power Virtual Server?
