# Signs of PostgreSQL on a cluster. Only server packages count: clients and libraries are on many machines.

signs:
  - {agent: [ocf:heartbeat:pgsql, "systemd:postgresql*"], application: postgresql, source: "ClusterLabs/resource-agents, heartbeat/pgsql"}
  - {agent: ocf:heartbeat:pgsqlms, application: postgresql, shows: {workload.topology: streaming-replication}, source: ClusterLabs/PAF}
  - package: ["postgresql-[0-9][0-9]", "postgresql-9.[0-9]", postgresql-server, "postgresql[0-9][0-9]-server"]
    application: postgresql
    release: "postgresql-*"
    source: Debian 12, package postgresql-15; openSUSE, package postgresql, postgresql-README.SUSE
