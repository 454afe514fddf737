# Storage Replica.
parts:
  - of: storage-replica.standard-edition
    rules:
      - uses: storage-replica
        applies: {some: {nodes: {nodes.os.release: {at_least: windows-server-2019}, nodes.os.edition: standard}}}
        provided: it replicates one volume of at most 2 TB
      - id: before-2019
        uses: storage-replica
        applies: {some: {nodes: {nodes.os.release: windows-server-2016, nodes.os.edition: standard}}}
        caps: not-supported
        failed: Windows Server 2016 Standard has no Storage Replica.
        fix: Use Datacenter, or Windows Server 2019 or later.
      - id: volume-size
        uses: [storage-replica, volume-size-gb]
        requires: {any: [{uses.volume-size-gb: {at_most: 2048}}, {not: {some: {nodes: {nodes.os.edition: standard}}}}]}
        caps: not-supported
        failed: In Windows Server Standard, Storage Replica takes a volume of at most 2 TB.
        fix: Convert the servers to Datacenter.
      - id: volumes
        uses: [storage-replica, replicated-volumes]
        requires: {any: [{uses.replicated-volumes: {at_most: 1}}, {not: {some: {nodes: {nodes.os.edition: standard}}}}]}
        caps: not-supported
        failed: In Windows Server Standard, Storage Replica takes one volume.
        fix: Convert the servers to Datacenter.

  - of: storage-replica.configurations
    rules:
      - {uses: storage-replica}
      - {uses: asynchronous-storage-replica}
      - uses: synchronous-storage-replica
        requires: {cluster.round_trip_ms: {at_most: 5}}
        caps: not-as-asked
        failed: Synchronous replication needs a round trip of 5 ms or less.
        fix: Replicate asynchronously.
      - id: outside-a-domain
        uses: storage-replica
        applies: {some: {nodes: {nodes.domain_role: stand-alone-server}}}
        caps: not-as-asked
        failed: Storage Replica needs Active Directory.
        fix: Join the servers to a domain.

  - of: storage-replica-faq.one-to-one
    rules:
      - uses: one-to-many-replication
        caps: not-supported
        failed: Storage Replica replicates a volume to one destination only.
        fix: Replicate one to one.
