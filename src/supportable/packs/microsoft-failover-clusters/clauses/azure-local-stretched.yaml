document: azure-local-stretched

applies: {some: {nodes: {nodes.os.release: azure-local}}}

clauses:
  - id: azure-local-stretched.not-from-23h2
    kind: statement
    says: Azure Local version 23H2 and later do not support stretched clusters.
    section: opening
    words: Stretched clusters are not supported in Azure Local, version 23H2
    stance: not-allowed
    asked:
      - stretch cluster on Azure Stack HCI 23H2
      - Does Azure Local 24H2 support stretched clustering?
      - Our 22H2 cluster spans two sites with Storage Replica, can it stay so after upgrading?
      - In which version was multi-site HCI dropped?
