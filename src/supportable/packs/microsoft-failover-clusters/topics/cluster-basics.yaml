parts:
  - of: clustering-requirements.servers-and-networks
    rules:
      - {uses: different-hardware, provided: the cluster passes its validation}
      - {uses: single-nic, unless_uses: iscsi}
      - {uses: nic-teaming}
      - {uses: no-heartbeat-network}
      - {uses: redundant-networks}
  - of: cluster-shared-volumes.ntlm
    rules:
      - {uses: ntlm-disabled, applies: {cluster.workgroup: false, some: {nodes: {nodes.os.release: {at_least: windows-server-2019}}}}}
      - id: ntlm-disabled-before-2019
        uses: ntlm-disabled
        applies: {cluster.shared_volumes: true, some: {nodes: {nodes.os.release: {at_most: windows-server-2016}}}}
        caps: not-as-asked
        failed: Before Windows Server 2019, Cluster Shared Volumes need NTLM.
        fix: Allow NTLM on all nodes, or upgrade them.
  - of: create-failover-cluster.other-roles
    rules:
      - {uses: generic-clustered-role}
      - {uses: clustered-dtc}
  - of: new-in-failover-clustering.from-2019
    rules:
      - uses: cluster-sets
        requires: {every: {nodes: {nodes.os.release: {at_least: windows-server-2019}}}}
        caps: not-supported
        failed: Cluster sets came with Windows Server 2019.
        fix: Upgrade the nodes.
      - uses: dtc-on-csv
        requires: {every: {nodes: {nodes.os.release: {at_least: windows-server-2019}}}}
        caps: not-supported
        failed: MSDTC can use a Cluster Shared Volume only from Windows Server 2019 on.
        fix: Give it a disk of its own, or upgrade the nodes.
  - of: dhcp-failover.partners
    rules:
      - {uses: dhcp-failover}
      - {uses: dhcp-failover-for-ipv6, caps: not-supported, failed: DHCP failover does not take IPv6 scopes., fix: Use split scopes for them.}
      - uses: dhcp-failover-partners
        requires: {uses.dhcp-failover-partners: {at_most: 2}}
        caps: not-supported
        failed: A DHCP failover relationship has two partners.
        fix: Give each pair of servers scopes of its own.
  - of: workgroup-cluster.no-domain-members
    rules:
      - uses: workgroup-and-domain-nodes
        caps: not-supported
        failed: Some nodes are in a workgroup and others in a domain.
        fix: Join all nodes to one domain, or move all to a workgroup.
  - of: cluster-domain-migration.from-2019
    rules:
      - {id: exchange, uses: changing-domain, applies: {workload.product: exchange-server}, caps: not-supported, failed: Exchange cannot move to another domain., fix: Install new servers there.}
      - id: before-2019
        uses: changing-domain
        applies: {some: {nodes: {nodes.os.release: windows-server-2016}}}
        caps: not-supported
        failed: A cluster before Windows Server 2019 cannot move to another domain.
        fix: Build it anew there.
      - {uses: changing-domain, applies: {workload.product: [hyper-v, file-server, other]}}
  - of: create-failover-cluster.computer-object
    rules:
      - {uses: prestaged-cluster-object}
