deployment: shop
os: Windows Server 2022
nodes: [sqlnode1, sqlnode2]
topology: failover cluster instance
software: [SQL Server 2022 Enterprise, PostgreSQL 12]
