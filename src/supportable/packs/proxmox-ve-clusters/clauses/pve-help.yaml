document: pve-help

applies: {some: {nodes: {nodes.hypervisor: proxmox-ve}}}

clauses:
  - id: pve-help.subscriptions
    kind: statement
    says: >-
      Every Proxmox VE subscription includes the enterprise repository; Basic, Standard and Premium also include support with response
      times.
    section: Commercial Support
    words: "[the customer portal comes with Basic, Standard and Premium]"
    asked:
      - Proxmox subscription tiers
      - Does the Community subscription include support tickets?
      - We need an SLA for our PVE cluster, which plan must we buy?
      - Which Proxmox licence gives access to the pve-enterprise repo?
      - What help does the vendor give with Basic versus Premium?
      - Which Proxmox VE plans come with technical support?
      - Do all Proxmox subscriptions give access to the enterprise repository?
      - Does Proxmox Basic have a response time?
      - What do we get by paying for Proxmox Standard or Premium?
      - Can we contact the Proxmox help desk on the cheapest level?
      - Which Proxmox contract commits them to answering within a set time?
