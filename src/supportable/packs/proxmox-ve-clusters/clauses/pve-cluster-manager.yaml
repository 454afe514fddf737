document: pve-cluster-manager

applies: {some: {nodes: {nodes.hypervisor: proxmox-ve}}}

clauses:
  - id: pve-cluster-manager.size
    kind: statement
    says: A Proxmox VE cluster has no fixed node limit; clusters with more than 50 nodes have been reported.
    section: Cluster Manager
    words: no explicit limit for the number of nodes in a cluster
    asked:
      - What is the Proxmox maximum cluster size?
      - Is a PVE cluster limited to 32 nodes?
      - We are migrating dozens of ESXi hosts, can they all join one Proxmox cluster?
      - How many servers does corosync scale to in Proxmox?

  - id: pve-cluster-manager.three-votes
    kind: statement
    says: Proxmox VE high availability needs three nodes, or two and a QDevice.
    section: Requirements
    words: you need to have at least three nodes for reliable quorum
    stance: required
    asked:
      - Proxmox HA minimum nodes
      - Can I do HA with a 2-node PVE cluster?
      - When one of my two Proxmox hosts is off the other loses quorum, what is missing?
      - Do I need a witness or third vote for automatic VM failover?

  - id: pve-cluster-manager.same-version
    kind: statement
    says: All hosts of a Proxmox VE cluster should have the same version.
    section: Requirements
    words: All nodes should have the same version
    stance: advice
    asked:
      - Proxmox mixed-version cluster
      - Can PVE 7 and PVE 8 nodes be in one cluster?
      - The new server has a newer Proxmox than the rest, can it join?
      - Must all PVE members be on an identical release?

  - id: pve-cluster-manager.processors
    kind: statement
    says: Proxmox VE supports live migration only between processors from the same vendor.
    section: Requirements
    words: only supported when nodes have CPUs from the same vendor
    stance: required
    asked:
      - Proxmox live migration Intel to AMD
      - Can I mix Xeon and EPYC hosts in a PVE cluster?
      - VMs freeze after moving online to a node with another CPU brand, is that supported?
      - Does hot migration in Proxmox need matching CPU manufacturers?

  - id: pve-cluster-manager.latency
    kind: statement
    says: >-
      Proxmox VE hosts need a latency of less than 5 ms between them, including across sites or data centres; higher latency may work with
      few nodes, but this is not guaranteed.
    section: Network Requirements
    words: requires a reliable network with latencies under 5 milliseconds
    asked:
      - Proxmox corosync maximum latency
      - Can a PVE cluster be stretched over WAN or VPN?
      - We have 20 ms ping between our datacenters, can Proxmox nodes in both form one cluster?
      - What round-trip time is tolerated for a remote Proxmox node?

  - id: pve-cluster-manager.own-network
    kind: statement
    says: In Proxmox VE, Corosync is not to share a network with storage, except as a fallback link.
    section: Network Requirements
    words: do not use a shared network for corosync and storage
    stance: not-allowed
    asked:
      - Proxmox dedicated corosync NIC
      - Can corosync and Ceph use the same network?
      - PVE nodes fence and reboot when storage traffic peaks, does the heartbeat need its own link?
      - May the iSCSI VLAN serve as a backup ring for cluster communication?

  - id: pve-cluster-manager.qdevice
    kind: statement
    says: Proxmox supports a QDevice with an even number of nodes, and discourages it with an odd number.
    section: Supported Setups
    words: We support QDevices for clusters with an even number of nodes
    asked:
      - QDevice with three Proxmox nodes
      - Should I add a QDevice to a 4-node PVE cluster?
      - We grew from two hosts to three, should the external tiebreaker be removed?
      - For which cluster sizes does a Proxmox quorum witness make sense?

  - id: pve-cluster-manager.qdevice-host
    kind: statement
    says: The Proxmox VE QDevice runs on any external host that has corosync-qnetd, even outside the LAN, and may serve several clusters.
    section: QDevice Technical Overview
    words: The daemon can also run outside the LAN of the cluster
    stance: allowed
    asked:
      - Proxmox QDevice on Raspberry Pi
      - Can the PVE quorum witness run on a NAS or a cloud VPS?
      - We have several two-node Proxmox clusters, can they share one qnetd server?
      - May the tiebreaker be offsite across a WAN?

  - id: pve-cluster-manager.joining
    kind: statement
    says: A host that joins a Proxmox VE cluster cannot hold guests.
    section: Adding Nodes to the Cluster
    words: a joining node cannot hold any guests
    stance: not-allowed
    asked:
      - join Proxmox node with existing VMs
      - Can I add a PVE host to a cluster without removing its VMs?
      - pvecm add fails with this host already contains virtual guests, why?
      - Must a standalone Proxmox server be emptied of containers before clustering?

  - id: pve-cluster-manager.names
    kind: statement
    says: The name and address of a Proxmox VE host cannot be changed once the cluster is created.
    section: Preparing Nodes
    words: Changing the hostname and IP is not possible after cluster creation
    stance: not-allowed
    asked:
      - Rename Proxmox cluster node
      - Can I change the IP of a clustered PVE host?
      - We are renumbering to a new subnet, can the Proxmox nodes get new addresses?
      - Must the hostname be final before running pvecm create?

  - id: pve-cluster-manager.round-trip
    kind: requirement
    says: The hosts of a Proxmox VE cluster are less than 5 ms apart, in one site or in several.
    section: Network Requirements
    words: requires a reliable network with latencies under 5 milliseconds
    applies:
      every: {nodes: {nodes.hypervisor_host: true}}
      any: [{cluster.geographically_dispersed: true}, {cluster.round_trip_ms: {at_least: 5}}]
    requires: {cluster.round_trip_ms: {below: 5}}
    caps: requirement-not-met
    failed: The hosts are 5 ms or more apart.
    fix: Use a separate cluster at each site.
    why: Higher latency may work with few nodes, but this is not guaranteed.
    asked:
      - Can a Proxmox cluster be stretched over a WAN?
      - Maximum corosync latency between PVE hosts
    examples:
      holds:
        - {cluster: {geographically_dispersed: true, round_trip_ms: 4}, nodes: [{hypervisor: proxmox-ve, hypervisor_host: true}, {hypervisor: proxmox-ve, hypervisor_host: true}]}
        - {cluster: {geographically_dispersed: true, round_trip_ms: 1}, nodes: [{hypervisor: proxmox-ve, hypervisor_host: true}, {hypervisor_host: true}, {hypervisor: kvm, hypervisor_host: true}]}
      fails:
        - {cluster: {geographically_dispersed: false, round_trip_ms: 5}, nodes: [{hypervisor: proxmox-ve, hypervisor_host: true}, {hypervisor: proxmox-ve, hypervisor_host: true}]}
        - {cluster: {round_trip_ms: 6}, nodes: [{hypervisor: proxmox-ve, hypervisor_host: true}, {hypervisor: proxmox-ve, hypervisor_host: true}]}
      unknown:
        - {nodes: [{hypervisor: proxmox-ve, hypervisor_host: true}, {hypervisor: proxmox-ve, hypervisor_host: true}]}
      not-applicable:
        - {cluster: {geographically_dispersed: false, round_trip_ms: 4}, nodes: [{hypervisor: proxmox-ve, hypervisor_host: true}]}
        - {cluster: {round_trip_ms: 9}, nodes: [{hypervisor: proxmox-ve, hypervisor_host: true}, {hypervisor_host: false}]}
        - {cluster: {round_trip_ms: 9}, nodes: [{hypervisor: xcp-ng, hypervisor_host: true}, {hypervisor: xcp-ng, hypervisor_host: true}]}
