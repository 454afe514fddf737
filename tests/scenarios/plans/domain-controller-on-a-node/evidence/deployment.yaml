# A sample, written for this project.
deployment: contoso-dc-nodes
workload:
  product: exchange-server
  release: "2007"
  edition: enterprise
  service_pack: 1
  topology: single-copy-cluster
  databases_per_storage_group: 3
cluster:
  service: mscs
  msdtc: in-default-group
  single_lan: true
  geographically_dispersed: false
  writable_domain_controller: true
  validation: none
  quorum: disk-only
  shared_storage: none
  components_certified: true
hardware: {catalog_listing: cluster-system}
replication: {mechanism: none}
directory: {oldest_server_release: windows-server-2003, newest_server_release: windows-server-2003, forest_functional_level: windows-2000}
changes: none
nodes:
  - name: EXN1
    os: {release: windows-server-2003, edition: enterprise, service_pack: 2, architecture: x64}
    domain_role: member-server
    domain: contoso.example
    ad_site: head-office
    virtual: false
    front_end_server: false
    fqdn_is_proxy_domain: false
    workload_drive: D
    workload_on_shared_drive: false
    only_mailbox_role: true
    storage_foundation: false
    cluster_disks: basic
    third_party_storage_software: false
    third_party_cluster_parts: false
    storage_drivers_signed: true
    storage_qualified: true
    data_storage: fibre-channel
    mounted_databases: 3
  - name: EXN2
    os: {release: windows-server-2003, edition: enterprise, service_pack: 2, architecture: x64}
    domain_role: domain-controller
    domain: contoso.example
    ad_site: head-office
    virtual: false
    front_end_server: false
    fqdn_is_proxy_domain: false
    workload_drive: D
    workload_on_shared_drive: false
    only_mailbox_role: true
    storage_foundation: false
    cluster_disks: basic
    third_party_storage_software: false
    third_party_cluster_parts: false
    storage_drivers_signed: true
    storage_qualified: true
    data_storage: fibre-channel
    mounted_databases: 3
