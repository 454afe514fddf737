deployment: cluster
cluster: {service: pacemaker, fencing_enabled: true}
nodes:
- {name: node 1, virtual: true, hypervisor: vmware, hypervisor_version: '8', live_migration: true}
- {name: node 2, virtual: true, hypervisor: vmware, hypervisor_version: '8', live_migration: true}
- {name: node 3, virtual: true, hypervisor: vmware, hypervisor_version: '8', live_migration: true}
