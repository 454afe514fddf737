document: azure-local-racks

applies: {some: {nodes: {nodes.os.release: azure-local}}}

clauses:
  - id: azure-local-racks.two-racks
    kind: statement
    says: "Starting with release 2510, a new Azure Local system may be rack aware: two racks at most 1 ms apart, up to 4+4 machines, no external SAN."
    section: About rack aware cluster
    words: across two physical racks in two different rooms or buildings
    stance: allowed
    asked:
      - Azure Local rack aware cluster requirements
      - Can I split Azure Local across two server rooms?
      - We have two racks in neighbouring buildings, what latency and node count are permitted?
      - Can an existing Azure Stack HCI cluster be converted to rack awareness, or use a SAN?
