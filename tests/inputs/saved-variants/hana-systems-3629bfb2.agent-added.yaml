deployment: cluster
workload: {product: sap-hana, topology: scale-up-system-replication}
cluster: {service: pacemaker, fencing_enabled: true}
nodes:
- name: node 1
  os: {release: rhel-8, extended_support: update-services-for-sap, minor_release: 8}
- name: node 2
  os: {release: rhel-8, extended_support: update-services-for-sap, minor_release: 8}
third_party: [CrowdStrike Falcon]
