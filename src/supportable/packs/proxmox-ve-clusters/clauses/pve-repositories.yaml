document: pve-repositories

applies: {some: {nodes: {nodes.hypervisor: proxmox-ve}}}

clauses:
  - id: pve-repositories.no-subscription
    kind: statement
    says: The Proxmox VE no-subscription repository is for testing, and is not recommended for production.
    section: No-Subscription Repository
    words: It can be used for testing and non-production use
    stance: advice
    asked:
      - pve-no-subscription in production
      - Is the free Proxmox repo safe for business use?
      - We have no licence key, should our live cluster update from the no-subscription source?
      - Do we need the enterprise repo for production PVE hosts?
