# How a plan describes a future end of support.

endings:
  - says: "support for {nodes.os.release} ends"
    clauses:
      - endoflife-debian.within-life-cycle
  - says: "support for {nodes.os.release} ends"
    clauses:
      - endoflife-debian.within-long-term-support

# endoflife.date counts a release as supported until the end of LTS, which costs nothing.
free_phases:
  - document: endoflife-debian
    rule: endoflife-debian.within-life-cycle
    end: extended
    name: Debian LTS
    covers: fewer packages and architectures
