mapping: programs
rows: node
key: Cluster
without_key: alone
complete: {nodes: true}
columns:
  Server: nodes.name
  OS: {names: operating-systems}
  Application: {names: products}
  Cluster software: {names: cluster-services}
