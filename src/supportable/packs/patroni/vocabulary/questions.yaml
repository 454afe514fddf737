# When the issuer is involved.

involved: {cluster.service: patroni, workload.product: postgresql}
