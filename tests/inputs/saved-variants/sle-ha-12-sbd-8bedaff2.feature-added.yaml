deployment: cluster
cluster: {service: pacemaker, fencing_enabled: true, sbd: true, sbd_devices: 3}
uses: {sbd-disk-not-shared: true, edb-support: true}
nodes:
- name: node 1
  os: {release: sles-12, service_pack: 5}
- name: node 2
  os: {release: sles-12, service_pack: 5}
- name: node 3
  os: {release: sles-12, service_pack: 5}
- name: node 4
  os: {release: sles-12, service_pack: 5}
