# When the issuer is involved.

involved: {cluster.service: serviceguard, cluster.version: {at_most: "11.99"}}
