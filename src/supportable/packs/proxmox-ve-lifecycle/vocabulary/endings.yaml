# How a plan describes a future end of support.

endings:
  - says: "support for Proxmox VE {nodes.hypervisor_version} ends"
    clauses:
      - pve-faq.within-life-cycle
