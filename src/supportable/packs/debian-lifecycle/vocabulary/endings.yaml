# How a plan describes a future end of support.

endings:
  - says: "support for {nodes.os.release} ends"
    clauses:
      - endoflife-debian.within-life-cycle
  - says: "all support for {nodes.os.release} ends"
    clauses:
      - endoflife-debian.within-long-term-support
