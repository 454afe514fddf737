document: exchange-perimeter-blog

applies: {workload.product: exchange-server, workload.release: ["2007", "2010"]}

clauses:
  - id: exchange-perimeter-blog.edge-alone
    kind: statement
    says: In Exchange 2007 and 2010, only the Edge Transport role is supported in a perimeter network (DMZ).
    section: opening
    words: The only Exchange 2007/2010 role which is supported for deployment
    stance: required
    asked:
      - Exchange 2010 CAS in DMZ
      - Can a Hub Transport or Client Access server go in the DMZ?
      - We want to publish OWA 2007 from a front-end server in the screened subnet, is that supported?
      - Which Exchange 2010 roles may sit outside the internal firewall?
