document: azure-local-network-design

applies: {some: {nodes: {nodes.os.release: azure-local}}}

clauses:
  - id: azure-local-network-design.storage-network
    kind: statement
    says: Azure Local storage traffic needs 10 Gbit/s, and may be switchless with up to three machines.
    section: Steps 1 to 3
    words: only supported for 1, 2 or 3 node clusters
    asked:
      - Azure Local switchless node limit
      - Is 1GbE enough for Azure Stack HCI storage?
      - We want to cable four HCI nodes back to back without a ToR switch, possible?
      - What link speed does the east-west storage network of Azure Local need?
