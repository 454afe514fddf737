document: virtual-domain-controllers

applies: {all: [{workload.product: hyper-v}, {some: {nodes: {nodes.os.release: {at_least: windows-server-2016}}}}]}

clauses:
  - id: virtual-domain-controllers.as-guests
    kind: statement
    says: Domain controllers may be Hyper-V virtual machines; two on different hosts, and a physical one, are recommended.
    section: opening; Avoid single points of failure
    words: Windows Server 2012 and later support virtualized domain controllers
    stance: advice
    asked:
      - Virtual DCs on Hyper-V
      - Do I still need a physical domain controller?
      - All our DCs are VMs on the Hyper-V cluster, is that a chicken and egg problem?
      - Is virtualizing Active Directory supported, and how should I place the guests?
