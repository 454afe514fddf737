# The options offered when a fact is asked for.

choices:
  - field: cluster.shared_storage
    when: {nodes.cloud: aws}
    values: [none, ebs-multi-attach, fsx-for-windows, fsx-for-netapp-ontap, in-guest-iscsi]
    none: no shared disks
    rank: 30
