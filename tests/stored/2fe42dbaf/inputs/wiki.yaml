deployment: wiki
os: Debian 12
nodes: [wikinode1, wikinode2, wikinode3]
cluster: Patroni
software: [PostgreSQL 16, MariaDB 10.4]
third_party: [Veeam]
