deployment: cluster
workload: {product: sql-server, release: sql-server-2022, edition: standard, topology: failover-cluster-instance}
cluster: {service: mscs, shared_storage: vvol}
uses: {iscsi: true}
nodes:
- name: node 1
  os: {release: windows-server-2022}
  virtual: true
  hypervisor: vmware
  hypervisor_version: 7.0.3
- name: node 2
  os: {release: windows-server-2022}
  virtual: true
  hypervisor: vmware
