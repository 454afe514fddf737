# A sample, written for this project.
deployment: harbour-erp
workload: {product: other}
cluster: {service: pacemaker, stack: corosync, fencing_enabled: true, startup_fencing: true, no_quorum_policy: stop, fencing_devices: 1, sbd: true, sbd_devices: 1, sbd_disk_plain: true, links: 2, link_redundancy: none}
nodes:
  - {name: erp1, os: {release: sles-15, service_pack: 6, architecture: x64}, kernel_module_support: supported, address_by_dhcp: false}
  - {name: erp2, os: {release: sles-15, service_pack: 6, architecture: x64}, kernel_module_support: external, address_by_dhcp: false}
  - {name: erp3, os: {release: sles-15, service_pack: 6, architecture: x64}, kernel_module_support: supported, address_by_dhcp: false}
