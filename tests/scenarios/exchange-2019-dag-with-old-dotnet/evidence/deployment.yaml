# A sample, written for this project.
deployment: contoso-2019
workload:
  product: exchange-server
  release: "2019"
  edition: enterprise
  cumulative_update: 14
  build: 15.2.1544.4
  topology: database-availability-group
  database_copies: 3
  fewest_database_copies: 3
  databases_without_raid: true
  copies_on_one_disk_type: true
cluster:
  service: mscs
  round_trip_ms: 3
  used_only_by_dag: true
  writable_domain_controller: true
  quorum: node-majority
  dac_mode: true
  witness: {is_member: false, same_forest: true, on_dfs: false, os: {release: windows-server-2022}}
directory:
  oldest_server_release: windows-server-2016
  newest_server_release: windows-server-2022
  forest_functional_level: windows-server-2016
replication: {mechanism: continuous-replication}
nodes:
  - name: EX1
    os: {release: windows-server-2022, edition: datacenter, server_core: true}
    domain_role: member-server
    domain: contoso.example
    workload_release: "2019"
    mounted_databases: 12
    virtual: false
    dotnet: "4.7.2"
    windows_management_framework_added: false
    credential_guard: false
    data_storage: direct-attached
    data_compressed: false
    data_encrypted_by_efs: false
    data_deduplicated: false
    program_file_system: ntfs
    third_party_storage_software: false
  - name: EX2
    os: {release: windows-server-2022, edition: datacenter, server_core: true}
    domain_role: member-server
    domain: contoso.example
    workload_release: "2019"
    mounted_databases: 12
    virtual: false
    dotnet: "4.8.1"
    windows_management_framework_added: false
    credential_guard: false
    data_storage: direct-attached
    data_compressed: false
    data_encrypted_by_efs: false
    data_deduplicated: false
    program_file_system: ntfs
    third_party_storage_software: false
  - name: EX3
    os: {release: windows-server-2022, edition: datacenter, server_core: true}
    domain_role: member-server
    domain: contoso.example
    workload_release: "2019"
    mounted_databases: 12
    virtual: false
    dotnet: "4.8.1"
    windows_management_framework_added: false
    credential_guard: false
    data_storage: direct-attached
    data_compressed: false
    data_encrypted_by_efs: false
    data_deduplicated: false
    program_file_system: ntfs
    third_party_storage_software: false
