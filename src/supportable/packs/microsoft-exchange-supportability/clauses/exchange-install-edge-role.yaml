document: exchange-install-edge-role

applies: {workload.product: exchange-server, workload.release: {at_least: "2016"}}

clauses:
  - id: exchange-install-edge-role.perimeter
    kind: statement
    says: An Edge Transport server should be in a perimeter network (DMZ) outside the forest, and need not be joined to a domain.
    section: What do you need to know before you begin?
    words: We recommend that you install Edge Transport servers in a perimeter network
    stance: advice
    asked:
      - Exchange Edge server placement
      - Can Edge Transport run in a workgroup?
      - We are adding an SMTP gateway role in the DMZ, should it be an AD member?
      - Does the Exchange Edge belong on the internal LAN or in a screened subnet?
