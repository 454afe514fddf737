fields:
  workload.replicas:
    kind: integer
    meaning: replicas of the availability group, a configuration-only replica included
    question: How many replicas does the availability group have, a configuration-only replica included?
    collect: "`SELECT * FROM sys.availability_replicas`"
  workload.synchronous_replicas:
    kind: integer
    meaning: replicas of the availability group that commit synchronously, the primary included
    question: How many replicas commit synchronously, the primary included?
    collect: "`SELECT * FROM sys.availability_replicas` (availability_mode)"
  workload.configuration_only_replica:
    kind: boolean
    meaning: whether one replica of the availability group is configuration-only
    collect: "`SELECT * FROM sys.availability_replicas` (availability_mode_desc)"
  workload.basic_availability_group:
    kind: boolean
    meaning: whether the availability group is a basic one
    collect: "`SELECT basic_features FROM sys.availability_groups`"
  workload.contained_availability_group:
    kind: boolean
    meaning: whether the availability group is a contained one
    collect: "`SELECT is_contained FROM sys.availability_groups`"
  workload.distributed_availability_group:
    kind: boolean
    meaning: whether the availability group is part of a distributed one
    collect: "`SELECT is_distributed FROM sys.availability_groups`"
  workload.databases:
    kind: integer
    meaning: databases of the availability group, or of the instance
    question: How many databases does the availability group or instance hold?
    collect: "`SELECT * FROM sys.databases`"
  workload.possible_owners:
    kind: integer
    meaning: nodes on which the cluster may run the instance
    question: On how many nodes may the instance run?
    collect: the cluster's location rules, or the possible owners of its resources
  workload.own_group:
    kind: boolean
    meaning: whether each instance has its own cluster group, with its own disks, IP address and names
    collect: {how: "`Get-ClusterResource`, compared with `Get-ClusterGroup`", platform: windows}
