document: fault-domains

applies: {all: [{cluster.service: mscs}, {not: {workload.product: exchange-server}}, {some: {nodes: {nodes.os.release: {at_least: windows-server-2016}}}}]}

clauses:
  - id: fault-domains.levels
    kind: statement
    says: "Starting with Windows Server 2016, nodes may be grouped into fault domains: chassis, racks and sites. Define them before you enable Storage Spaces Direct, because data is not moved after later changes."
    section: Levels of fault domains; Usage
    words: Specify fault domains before enabling Storage Spaces Direct, if possible
    stance: advice
    asked:
      - rack and chassis awareness
      - Can I define fault domains after enabling S2D?
      - How do I move a node to another rack fault domain?
      - Does failover clustering know about blade chassis and sites?
