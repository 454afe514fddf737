deployment: cluster
cluster: {service: none, version: '99.1'}
nodes:
- name: A
  os: {release: ubuntu-18.04, extended_support: ubuntu-pro}
