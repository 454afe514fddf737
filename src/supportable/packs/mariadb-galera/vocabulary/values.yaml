values:
  workload.topology:
    - {id: galera-cluster, name: Galera Cluster, aliases: [Galera, MariaDB Galera Cluster, Galera-Cluster]}

synonyms:
  Galera: [Gallera, Galeria]
