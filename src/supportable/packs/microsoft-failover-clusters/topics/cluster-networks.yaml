parts:
  - of: hyper-v-networks.adapters
    rules:
      - {uses: rdma-on-lbfo-team, caps: not-supported, failed: RDMA does not work on adapters in an LBFO team., fix: "Leave them unteamed, or use Switch Embedded Teaming."}
      - {uses: cluster-networks-in-one-subnet, caps: not-as-asked, failed: The cluster recognises one address a subnet on each node., fix: Give each cluster network a subnet of its own.}
  - of: clustering-requirements.identical-adapters
    rules:
      - uses: set-with-different-adapters
        caps: not-as-asked
        failed: Switch Embedded Teaming is used with different adapters, drivers or firmware.
        fix: Use identical adapters, drivers and firmware.
      - {uses: set-with-identical-adapters}
  - of: clustering-requirements.dedicated-iscsi
    rules:
      - {uses: iscsi-on-shared-adapter, caps: not-as-asked, failed: One network adapter carries iSCSI and other traffic., fix: Give iSCSI adapters of its own.}
      - {uses: dedicated-iscsi-adapters}
  - of: cluster-shared-volumes.subnets
    rules:
      - {uses: several-subnets, applies: {workload.product: {is_not: sql-server}}}
  - of: cluster-shared-volumes.smb
    rules:
      - uses: smb-unbound
        applies: {cluster.shared_volumes: true}
        caps: not-as-asked
        failed: Cluster Shared Volumes need SMB between the nodes.
        fix: Switch it on for all adapters that carry cluster traffic.
  - of: ipv6.mandatory
    rules:
      - {uses: ipv6}
      - uses: ipv6-disabled
        caps: not-as-asked
        failed: Microsoft advises against disabling IPv6; parts of Windows may stop working.
        fix: Prefer IPv4 in the prefix policies instead.
  - of: azure-virtual-machines.features
    rules:
      - {uses: network-load-balancing, caps: not-supported, failed: Virtual machines in Azure do not support Network Load Balancing., fix: Use Azure Load Balancer.}
  - of: deprecated-features.still-supported
    rules:
      - {uses: network-load-balancing, applies: {cluster.service: none, some: {nodes: {nodes.cloud: none}}}}
  - of: azure-local-comparison.features
    rules:
      - uses: network-atc
        requires: {every: {nodes: {nodes.os.release: [windows-server-2025, azure-local]}}}
        caps: not-supported
        failed: Network ATC came with Windows Server 2025.
        fix: Upgrade the nodes.
  - of: create-failover-cluster.addresses
    rules:
      - {uses: static-addresses}
      - {uses: distributed-network-name, applies: {some: {nodes: {nodes.os.release: {at_least: windows-server-2019}}}}}
      - {uses: azure-load-balancer, applies: {some: {nodes: {nodes.cloud: azure}}}}
  - of: quorum-witness.storage-account
    rules:
      - uses: availability-zones
        applies: {workload.product: {is_not: sql-server}, some: {nodes: {nodes.cloud: azure}}}
        provided: its storage and witness are zone-redundant
