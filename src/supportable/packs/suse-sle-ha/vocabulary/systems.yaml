# What questions about SLES imply.
phrases:
  - {say: ["(12|15) {=sp}"], when: {workload.product: {is_not: [sql-server, exchange-server]}}, release_of: sles}
