document: article-7034141

applies: {all: [{cluster.service: pacemaker, cluster.sbd: true}, {some: {nodes: {nodes.os.release: {at_least: rhel-8}}}}]}

clauses:
  - id: article-7034141.softdog
    kind: statement
    says: >-
      The softdog software watchdog is fully supported, though it may not reset a resource-starved node; a hardware watchdog is recommended
      where possible.
    section: Overview
    words: Softdog, a fully supported configuration
    asked:
      - softdog for SBD on RHEL?
      - Does Red Hat support a software-emulated watchdog?
      - Our VMs have no hardware watchdog timer, can the kernel module do?
      - Will softdog reboot a hung or overloaded server reliably?
