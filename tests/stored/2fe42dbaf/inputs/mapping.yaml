mapping: cmdb
rows: node
key: Server
columns:
  Server: nodes.name
  Operating system: {names: operating-systems}
  Application: {names: products}
  Database: {names: products, extra: true}
