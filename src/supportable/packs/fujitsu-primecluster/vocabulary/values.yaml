issuer: {name: Fujitsu}

values:
  cluster.service:
    - {id: primecluster, name: Fujitsu PRIMECLUSTER, aliases: [PRIMECLUSTER, Fujitsu PRIME CLUSTER, Siemens PRIMECLUSTER]}
