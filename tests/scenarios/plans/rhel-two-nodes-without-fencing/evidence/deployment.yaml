# A sample, written for this project; the CIB and corosync.conf beside it are samples, too.
deployment: warehouse-db
workload: {product: other}
hardware: {rhel_certified: true}
cluster: {link_redundancy: none, shared_storage: vmdk-multi-writer}
nodes:
  - {name: db1, os: {release: rhel-8, minor_release: 6}, virtual: true, cloud: none, hypervisor: vmware, hypervisor_version: 7.0.3, live_migration: true, third_party_live_patch: false}
  - {name: db2, os: {release: rhel-8, minor_release: 6}, virtual: true, cloud: none, hypervisor: vmware, hypervisor_version: 7.0.3, live_migration: true, third_party_live_patch: false}
