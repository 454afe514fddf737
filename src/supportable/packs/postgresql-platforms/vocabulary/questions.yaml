# Where the issuer is involved.

involved: {workload.product: postgresql}
