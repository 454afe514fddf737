document: azure-local-faq

applies: {some: {nodes: {nodes.os.release: azure-local}}}

clauses:
  - id: azure-local-faq.thirty-days
    kind: statement
    says: Azure Local may be disconnected from Azure, but must sync with it once every 30 days.
    section: How long can Azure Local run with the connection down?
    words: must sync successfully with Azure once per 30 consecutive days
    asked:
      - Azure Local offline limit
      - Does Azure Stack HCI need permanent internet access?
      - Our site loses its uplink for weeks and the cluster shows out of policy, why?
      - How long can Azure Local run disconnected or air-gapped?
