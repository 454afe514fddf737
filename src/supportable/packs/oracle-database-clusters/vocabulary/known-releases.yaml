# Which releases exist.

known_releases:
  - name: Oracle Clusterware
    when: {cluster.service: oracle-clusterware}
    fields: [cluster.version, nodes.cluster_stack_version]
    ranges: [{below: "27"}]
    newest: "26ai"
    source: endoflife.date, products/oracle-database.md, commit a70eca337600; it uses the database's version numbers
