# What people call the groups of fields: the label first, then other keys. Fields have `label` and `keys` in their vocabulary.
# This file is read line by line.

groups:
  nodes: nodes; node; server; servers; hosts; machines; members; computers; Knoten; Rechner; Maschinen; Mitglieder; VMs
  workload: application; app; Anwendung; service; Dienst
  cluster: cluster; Cluster; HA; high availability
  nodes.os: operating system; OS; system; platform; Betriebssystem; System; guest OS
