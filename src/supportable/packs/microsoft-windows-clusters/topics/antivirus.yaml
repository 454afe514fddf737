parts:
  - of: kb250355.antivirus
    example: {cluster: {service: mscs}}
    rules:
      - {uses: antivirus, applies: {workload.product: {none_of: [sql-server, exchange-server]}}, provided: the antivirus software is cluster-aware,
         examples: {holds: [{workload: {product: oracle-database}}], not-applicable: [{workload: {product: sql-server}}, {workload: {product: exchange-server}}]}}
