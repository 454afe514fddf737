document: patroni-watchdog

applies: {cluster.service: patroni, workload.product: postgresql}

clauses:
  - id: patroni-watchdog.optional
    kind: statement
    says: A watchdog guards Patroni on Linux, and softdog is mostly enough; only in the mode "required" can a node without one never become the leader.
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
