# When the issuer is involved.

involved: {cluster.service: expresscluster}
