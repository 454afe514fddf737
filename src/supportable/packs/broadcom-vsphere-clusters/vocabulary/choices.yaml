# The options offered when a fact is asked for.

choices:
  - field: cluster.shared_storage
    when: {nodes.hypervisor: vmware}
    values: [none, rdm-physical, vmdk-multi-writer, vmdk-clustered, in-guest-iscsi, nfs, vvol, vsan, rdm-virtual]
    none: no shared disks
    rank: 10

  - field: nodes.hypervisor_version
    when: {nodes.hypervisor: vmware}
    values: ["9.0", "8.0", "7.0", "6.7", "6.5"]
    rank: 10
