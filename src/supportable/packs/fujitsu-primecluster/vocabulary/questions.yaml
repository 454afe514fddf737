# When the issuer is involved.

involved: {cluster.service: primecluster, cluster.version: ["4.4", "4.5"], cluster.nodes_share_host: true}
