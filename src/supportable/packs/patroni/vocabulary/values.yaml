issuer: {name: the Patroni project}

values:
  cluster.service:
    - {id: patroni, name: Patroni}
