deployment: lab
os: Debian 12
nodes: [labnode1, labnode2, labnode3]
cluster: Patroni
software: [PostgreSQL 16, MariaDB 10.4]
