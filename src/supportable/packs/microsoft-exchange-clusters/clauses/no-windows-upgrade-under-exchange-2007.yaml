document: no-windows-upgrade-under-exchange-2007

applies: {workload.product: exchange-server, workload.release: "2007", cluster.service: {present: true}}

clauses:
  - id: no-windows-upgrade-under-exchange-2007.install-anew
    kind: duty
    party: customer
    modality: must-not
    act: upgrade-windows-in-place
    says: must not upgrade Windows while Exchange 2007 is installed; Windows Server 2008 needs a clean installation first, and a cluster cannot be upgraded at all
    section: opening
    words: "[paraphrase: Windows is not upgraded in place under Exchange 2007]"
    asked:
      - In-place OS upgrade under Exchange 2007
      - Can I upgrade Windows 2003 to 2008 with Exchange 2007 installed?
      - We want a rolling OS upgrade of our CCR nodes, is that possible?
      - Do I need a clean install to move Exchange 2007 to Server 2008?
      - How do we get an SCC cluster onto Windows 2008?
