document: exchange-domain-rename

applies: {workload.product: exchange-server, workload.release: {at_least: "2007"}}

clauses:
  - id: exchange-domain-rename.not-supported
    kind: statement
    says: An Active Directory domain that contains Exchange 2007 or later is not renamed.
    section: opening
    words: domain rename is not supported by any version of Exchange newer than
    stance: required
    asked:
      - Rendom with Exchange
      - Can I rename my AD domain with Exchange installed?
      - The company rebranded and wants a new internal domain name, but we have on-prem Exchange, what now?
      - Is changing the forest's DNS or NetBIOS name supported with Exchange?
