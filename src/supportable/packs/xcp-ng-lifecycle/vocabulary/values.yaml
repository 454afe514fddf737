issuer: {name: the XCP-ng project, aliases: [Vates]}

values:
  nodes.hypervisor:
    - {id: xcp-ng, name: XCP-ng, aliases: [XCP], implies: {nodes.virtual: true}, built_on: xen}

synonyms:
  XCP-ng: [XCPng]
