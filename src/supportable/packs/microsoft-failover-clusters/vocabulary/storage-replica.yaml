# Storage Replica.
terms:
  replica: "{=storage replica}"

topics:
  storage-replica:
    name: Storage Replica
    phrases: [storage replica]
    also: [dr, disaster recovery, copy, replicate, replication, source, destination, partner, side, cluster-to-cluster, server-to-server]
  replicated-volumes:
    name: volumes that Storage Replica replicates
    kind: integer
    phrases: ["{number} [data] (volume|partnership|(resource|replication) group)"]
    near: [<replica>]
  one-to-many-replication:
    name: replicating a volume to several destinations
    phrases: [one-to-many, "(two|three|multiple|several) (destination|target)", transitive, chained]
    near: [<replica>]
  synchronous-storage-replica:
    name: synchronous Storage Replica
    phrases: ["(sync|synchronous|synchronously) [replication]"]
    near: [<replica>]
    when: {workload.topology: {is_not: availability-group}}
  asynchronous-storage-replica:
    name: asynchronous Storage Replica
    phrases: ["(async|asynchronous|asynchronously) [replication]"]
    near: [<replica>]
    when: {workload.topology: {is_not: availability-group}}

phrases:
  - {say: ["{gb} {![of] <ram>} [data] [volume]"], near: [<replica>], uses: volume-size-gb}
  - {say: ["single (volume|partnership|(resource|replication) group)"], near: [<replica>], sets: {uses.replicated-volumes: 1}}
  - {say: ["(multiple|several|second) [data] (volume|partnership|(resource|replication) group)"], near: [<replica>], sets: {uses.replicated-volumes: 2}}
  - {say: ["{=storage replica [on]} {year}"], release_of: windows}

implied:
  - when: {uses.storage-replica: true, nodes.os.release: windows-server-2016}
    sets: {nodes.os.edition: datacenter}
    because: Storage Replica on Windows Server 2016
    provided: it is Datacenter edition
  - {when: {uses.storage-replica: true}, tries: {nodes.os.release: windows}}
