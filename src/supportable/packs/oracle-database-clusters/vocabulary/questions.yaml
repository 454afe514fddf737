# When the issuer is involved.

involved:
  any:
    - {workload.product: [oracle-database, mysql]}
    - {nodes.os.release: {family: oracle-linux}}
