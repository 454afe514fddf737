document: patroni-watchdog

applies: {cluster.service: patroni, workload.product: postgresql}

clauses:
  - id: patroni-watchdog.optional
    kind: statement
    says: >-
      On Linux, Patroni can use a watchdog, and softdog is usually sufficient. Only in "required" mode is a node without a watchdog
      prevented from becoming the leader.
    section: Watchdog support
    words: software watchdog built into the Linux kernel is secure enough
    asked:
      - Patroni softdog vs hardware watchdog
      - Is a watchdog mandatory for Patroni?
      - A node refuses to become leader because /dev/watchdog is unusable, why?
      - Is a software watchdog sufficient fencing against Postgres split brain?

  - id: patroni-watchdog.linux-only
    kind: statement
    says: Patroni uses watchdogs on Linux only.
    section: Watchdog support
    words: watchdogs are only supported using Linux watchdog device interface
    stance: required
    asked:
      - Patroni watchdog on Windows
      - Does Patroni's watchdog work on FreeBSD?
      - We run Postgres HA on Windows Server, can Patroni self-fence with a watchdog?
      - Which operating systems have watchdog device support in Patroni?
