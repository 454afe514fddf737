# How a plan describes a future end of support.

endings:
  - says: "support for XCP-ng {nodes.hypervisor_version} ends"
    clauses:
      - endoflife-xcp-ng.within-life-cycle
