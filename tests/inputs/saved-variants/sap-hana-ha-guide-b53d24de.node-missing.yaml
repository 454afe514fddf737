deployment: cluster
workload: {product: sap-hana, topology: scale-up-system-replication}
cluster: {service: pacemaker, fencing_enabled: true}
nodes:
  partial: true
  items:
  - name: node 1
    os: {release: rhel-9, extended_support: update-services-for-sap, minor_release: 2}
