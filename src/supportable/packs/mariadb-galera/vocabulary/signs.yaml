# Signs of MariaDB on a cluster. Galera's own package is installed with every server, so it indicates nothing.

signs:
  - {agent: [ocf:heartbeat:mariadb, "systemd:mariadb*"], application: mariadb, source: "ClusterLabs/resource-agents, heartbeat/mariadb"}
  - agent: ocf:heartbeat:galera
    application: [mariadb, mysql]
    shows: {workload.topology: galera-cluster}
    source: ClusterLabs/resource-agents, heartbeat/galera
  - package: [mariadb-server, "mariadb-server-1[0-9].*"]
    application: mariadb
    release: "mariadb-*"
    source: Debian 12, package mariadb-server; MariaDB/server, debian/mariadb-server-10.5.install
