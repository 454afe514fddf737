# The storage of Exchange 2000 and 2003.
parts:
  - of: kb839686.iscsi-by-the-logo
    example: {workload: {product: exchange-server, release: "2000"}}
    examples:
      holds: [{workload: {product: exchange-server, release: "2003"}}]
      not-applicable: [{workload: {release: "2000", product: sql-server}}, {workload: {product: exchange-server, release: "5.5"}}]
    rules:
      - {uses: iscsi, provided: the storage has the Windows logo}
