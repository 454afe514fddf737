document: exchange-create-dags

applies: {workload.product: exchange-server, workload.release: {at_least: "2016"}, workload.topology: database-availability-group}

clauses:
  - id: exchange-create-dags.witness-by-name
    kind: statement
    says: The witness server is specified by its host name or FQDN, not by an IP address or a wildcard.
    section: Use the EAC to create a database availability group
    words: Using an IP address or a wildcard name isn't supported
    stance: not-allowed
    asked:
      - DAG witness by IP address
      - Can I enter an IP for WitnessServer?
      - Does the file share witness need an FQDN?
