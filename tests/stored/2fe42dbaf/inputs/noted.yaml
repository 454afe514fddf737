deployment: noted
application: SQL Server 2022
os: Windows Server 2022
nodes: [notes1]
notes: The wiki still has its MySQL 5.7 here
