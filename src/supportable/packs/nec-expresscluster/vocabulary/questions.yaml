# Where the issuer is involved.

involved: {cluster.service: expresscluster, workload.release: "2019"}
