# How a plan describes a future end of support.

endings:
  - says: "support for {nodes.os.release} ends"
    clauses:
      - endoflife-rocky-linux.within-life-cycle
