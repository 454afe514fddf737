# When the issuer is involved.

involved: {workload.product: postgresql}
