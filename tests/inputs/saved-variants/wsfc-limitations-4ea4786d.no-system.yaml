deployment: cluster
workload: {product: sql-server, release: sql-server-2022, edition: standard, topology: failover-cluster-instance}
cluster: {service: mscs, shared_storage: rdm-physical, storage_spaces: true}
nodes:
- {name: node 1, virtual: true, hypervisor: vmware, hypervisor_version: 8.0.3}
- {name: node 2, virtual: true, hypervisor: vmware, hypervisor_version: 8.0.3}
