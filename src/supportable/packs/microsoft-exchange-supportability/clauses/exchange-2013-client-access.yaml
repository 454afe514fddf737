document: exchange-2013-client-access

applies: {workload.product: exchange-server, workload.release: "2013"}

clauses:
  - id: exchange-2013-client-access.no-perimeter
    kind: statement
    says: Exchange 2013 Client Access servers are not supported in a perimeter network (DMZ).
    section: opening
    words: Client Access servers are not supported in perimeter networks
    stance: not-allowed
    asked:
      - Exchange 2013 CAS in DMZ
      - Can I put a Client Access server in the DMZ?
      - Security wants the OWA and ActiveSync front end in a screened subnet, does Microsoft support that?
      - May the internet-facing Exchange 2013 CAS sit outside the internal firewall?
