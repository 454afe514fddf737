# How a plan describes a future end of support.

endings:
  - says: "support for {nodes.os.release} ends"
    clauses:
      - endoflife-centos.within-life-cycle
      - endoflife-centos-stream.within-life-cycle
