# Azure Local: its releases, machines, networks and storage.
parts:
  - of: azure-local-releases.end-of-23h2
    rules:
      - uses: azure-local-23h2
        caps: not-supported
        failed: Version 23H2 of Azure Local and those before it are out of support.
        fix: Update to a current release.
      - uses: azure-local-release
        applies: {uses.azure-local-release: {at_least: 2301, at_most: 2509}}
        caps: not-supported
        failed: Release {uses.azure-local-release} of Azure Local is more than six months old.
        fix: Update to a current release.

  - of: azure-local-releases.up-to-2605
    rules:
      - uses: azure-local-release
        applies: {uses.azure-local-release: {at_least: 2510, at_most: 2602}}
        caps: not-supported
        failed: Release {uses.azure-local-release} of Azure Local is more than six months old.
        fix: Update to a current release.

  - of: azure-local-releases.of-march-2026
    rules:
      - {uses: azure-local-release, applies: {uses.azure-local-release: [2510, 2511, 2512, 2601, 2602]}}

  - of: azure-local-releases.from-2607
    rules:
      - {uses: azure-local-release, applies: {uses.azure-local-release: {at_least: 2607, at_most: 2609}}}

  - of: azure-local-releases.from-2610
    rules:
      - {uses: azure-local-release, applies: {uses.azure-local-release: {at_least: 2610, at_most: 2612}}}

  - of: azure-local-releases.build-after-23h2
    rules:
      - {uses: azure-local-24h2}

  - of: azure-local-stretched.not-from-23h2
    rules:
      - uses: azure-local-stretched-cluster
        caps: not-supported
        failed: From version 23H2 on Azure Local has no stretched clusters.
        fix: Build a system in each site and replicate between them.

  - of: azure-local-host-network.adapters
    rules:
      - {uses: rdma}
      - {uses: switch-embedded-teaming}
      - {uses: lbfo, caps: not-supported, failed: Azure Local does not support LBFO teams., fix: Use Switch Embedded Teaming.}
      - {uses: lacp, caps: not-supported, failed: Azure Local does not support LACP., fix: Use Switch Embedded Teaming.}
      - {uses: infiniband, caps: not-supported, failed: Azure Local does not support InfiniBand., fix: Use RoCE or iWARP.}
      - {uses: guest-rdma, caps: not-supported, failed: Azure Local does not support RDMA in guests., fix: Use RDMA on the machines only.}
      - uses: inbox-network-drivers
        caps: not-supported
        failed: Azure Local does not support inbox network drivers.
        fix: Use the drivers of the adapters' maker.

  - of: azure-local-network-design.storage-network
    rules:
      - uses: storage-network-gbit
        applies: {not: {count: {nodes: {at_most: 1}}}}
        requires: {uses.storage-network-gbit: {at_least: 10}}
        caps: not-as-asked
        failed: Storage traffic of Azure Local needs 10 Gbit/s.
        fix: Connect the machines at 10 Gbit/s or more.
      # Microsoft's pages disagree about four machines.
      - {uses: switchless-storage-network, applies: {count: {nodes: {at_most: 3}}}, provided: there are at most three machines}
      - id: machines-without-a-switch
        uses: switchless-storage-network
        applies: {not: {all: [{count: {nodes: {at_least: 4}}}, {count: {nodes: {at_most: 4}}}]}}
        requires: {count: {nodes: {at_most: 3}}}
        caps: not-supported
        failed: So many machines of Azure Local need a switch for storage traffic.
        fix: Connect them by switches with RDMA.

  - of: azure-local-faq.thirty-days
    rules:
      - uses: days-without-azure
        requires: {uses.days-without-azure: {at_most: 30}}
        caps: not-as-asked
        failed: Azure Local must sync with Azure once in 30 days.
        fix: Connect it at least once a month.

  - of: azure-local-racks.two-racks
    rules:
      - uses: rack-aware-cluster
        applies:
          not:
            any:
              - {all: [{count: {nodes: {at_least: 3}}}, {count: {nodes: {at_most: 3}}}]}
              - {all: [{count: {nodes: {at_least: 5}}}, {count: {nodes: {at_most: 5}}}]}
              - {all: [{count: {nodes: {at_least: 7}}}, {count: {nodes: {at_most: 7}}}]}
              - {count: {nodes: {at_least: 9}}}
        provided: "it is a new system of up to 4+4 machines, at most 1 ms apart"
      - {uses: racks, applies: {uses.racks: 2}}
      - id: machines-in-racks
        uses: [nodes-in-first-rack, nodes-in-second-rack]
        applies:
          any:
            - {uses.nodes-in-first-rack: 1, uses.nodes-in-second-rack: 1}
            - {uses.nodes-in-first-rack: 2, uses.nodes-in-second-rack: 2}
            - {uses.nodes-in-first-rack: 3, uses.nodes-in-second-rack: 3}
            - {uses.nodes-in-first-rack: 4, uses.nodes-in-second-rack: 4}
      - id: external-san
        uses: rack-aware-cluster
        applies: {any: [{uses: san}, {uses: fibre-channel}, {uses: iscsi}]}
        caps: not-supported
        failed: A rack aware cluster of Azure Local has no external SAN.
        fix: Use the drives of the machines.

  - of: azure-local-requirements.capacity
    rules:
      - uses: node-capacity-gb
        applies: {cluster.storage_spaces_direct: true}
        requires: {uses.node-capacity-gb: {at_most: 409600}}
        caps: not-supported
        failed: With its own drives Azure Local takes at most 400 TB a machine.
        fix: Spread the data over more machines.
      - uses: pool-capacity-gb
        applies: {cluster.storage_spaces_direct: true}
        requires: {uses.pool-capacity-gb: {at_most: 4194304}}
        caps: not-supported
        failed: With its own drives Azure Local takes at most 4 PB a system.
        fix: Spread the data over more systems.
      - uses: volumes
        applies: {cluster.storage_spaces_direct: true}
        requires: {uses.volumes: {at_most: 64}}
        caps: not-supported
        failed: With its own drives Azure Local takes at most 64 volumes a system.
        fix: Spread the data over more systems.
      - uses: volume-size-gb
        applies: {cluster.storage_spaces_direct: true}
        requires: {uses.volume-size-gb: {at_most: 65536}}
        caps: not-supported
        failed: With its own drives Azure Local takes at most 64 TB a volume.
        fix: Spread the data over more volumes.

  - of: azure-local-requirements.machines
    rules:
      - {uses: identical-hardware}
      - {uses: hardware-security}
      - uses: missing-hardware-security
        caps: not-as-asked
        failed: Azure Local needs TPM 2.0, Secure Boot and ECC memory.
        fix: Use machines that have them, and switch them on.
      - uses: memory-gb
        requires: {uses.memory-gb: {at_least: 32}}
        caps: not-as-asked
        failed: Each machine of Azure Local needs 32 GB of memory.
        fix: Add memory.
      - uses: different-hardware
        caps: not-as-asked
        failed: The machines of Azure Local differ.
        fix: Use one model, with the same processors, adapters and drives.
      - uses: single-nic
        caps: not-as-asked
        failed: Each machine of Azure Local needs at least two network adapters.
        fix: Add a second one.

  - of: azure-local-requirements.storage
    rules:
      - {uses: san, applies: {cluster.storage_spaces_direct: false}, provided: it is a disaggregated deployment}
      - {uses: fibre-channel, applies: {cluster.storage_spaces_direct: false}, provided: it is a disaggregated deployment}
      - uses: raid-controller
        unless_uses: controller-pass-through
        caps: not-supported
        failed: The drives of Azure Local are behind a RAID controller.
        fix: Use a host bus adapter that passes them through.
      - uses: shared-drive-enclosures
        caps: not-supported
        failed: The drives of Azure Local are shared between machines.
        fix: Use drives that are attached to one machine each.
      - uses: multipath-io
        unless_uses: [san, iscsi, fibre-channel]
        applies: {cluster.storage_spaces_direct: true}
        caps: not-supported
        failed: The drives of Azure Local are reached by several paths.
        fix: Use drives that are attached to one machine each, by one path.
