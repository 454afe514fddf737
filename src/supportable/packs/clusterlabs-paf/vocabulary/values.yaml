issuer: {name: ClusterLabs}
