parts:
  - of: kb250355.antivirus
    rules:
      - {uses: antivirus, applies: {workload.product: {none_of: [sql-server, exchange-server]}}, provided: the antivirus software is cluster-aware}
