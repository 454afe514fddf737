deployment: cluster
workload: {product: sql-server, release: sql-server-2017, edition: standard, topology: failover-cluster-instance, possible_owners: 3}
cluster: {service: mscs}
nodes:
- name: A
  os: {release: windows-server-2019}
  virtual: true
  hypervisor: Zorbvisor
- name: B
  os: {release: windows-server-2019}
  virtual: true
  hypervisor: Zorbvisor
- name: C
  os: {release: windows-server-2019}
  virtual: true
  hypervisor: Zorbvisor
