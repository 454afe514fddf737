document: exchange-certificates

applies: {workload.product: exchange-server, workload.release: {at_least: "2016"}}

clauses:
  - id: exchange-certificates.wildcards
    kind: statement
    says: Exchange accepts wildcard certificates, for host names at the level of the wildcard; older clients may not.
    section: Digital certificates overview
    words: Wildcard certificate match
    asked:
      - Exchange wildcard SSL cert
      - Can I use a wildcard instead of a SAN certificate for OWA and Autodiscover?
      - Old phones show a name mismatch since we installed a star cert on Exchange, why?
      - Does a wildcard TLS certificate cover deeper subdomains for the mail server?
