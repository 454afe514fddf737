issuer: {name: NEC, aliases: [NEC Corporation]}

values:
  cluster.service:
    - id: expresscluster
      name: NEC EXPRESSCLUSTER
      aliases: [ECX, NEC ECX, EXPRESSCLUSTER, EXPRESSCLUSTER X, NEC EXPRESSCLUSTER X, CLUSTERPRO, NEC CLUSTERPRO, CLUSTERPRO X, NEC Cluster]

synonyms:
  EXPRESSCLUSTER: [Express Cluster, ECX, CLUSTERPRO]
