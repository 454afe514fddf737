document: doc-sleha-concepts

applies:
  all:
    - {cluster.service: pacemaker}
    - {some: {nodes: {nodes.os.release: [sles-12, sles-15]}}}

clauses:
  - id: doc-sleha-concepts.one-cluster-over-several-sites
    kind: statement
    says: >-
      The latency between the sites of one cluster is usually below 5 milliseconds; sites that are farther apart each have their own
      cluster, combined into a Geo cluster.
    section: Support of local, metro, and Geo clusters
    words: Network latency is usually low
    applies: {cluster.geographically_dispersed: true, cluster.round_trip_ms: {below: 5}}
    why: >-
      The chapter supports a single cluster stretched across several sites (a metro cluster) and describes it by this latency and by Fibre
      Channel between the sites; it does not say how a higher latency affects support.
    asked:
      - SUSE stretch cluster latency limit?
      - Is 20 ms ping too much for a SLES metro cluster?
      - Our datacenters are hundreds of kilometres apart, one cluster or two with booth?
      - At what RTT or distance should I switch to Geo clustering?
    examples:
      holds:
        - {cluster: {service: pacemaker, geographically_dispersed: true, round_trip_ms: 4}, nodes: [{os: {release: sles-15}}, {os: {release: sles-15}}]}
        - {cluster: {service: pacemaker, geographically_dispersed: true, round_trip_ms: 1}, nodes: [{os: {release: sles-12}}, {os: {release: rhel-8}}]}
      unknown:
        - {cluster: {service: pacemaker, geographically_dispersed: true}, nodes: [{os: {release: sles-15}}, {os: {release: sles-15}}]}
      not-applicable:
        - {cluster: {service: pacemaker, geographically_dispersed: true, round_trip_ms: 5}, nodes: [{os: {release: sles-15}}, {os: {release: sles-15}}]}
        - {cluster: {service: pacemaker, geographically_dispersed: true, round_trip_ms: 5}, nodes: [{os: {release: sles-11}}, {os: {release: sles-11}}]}
        - {cluster: {service: pacemaker, geographically_dispersed: false, round_trip_ms: 5}, nodes: [{os: {release: sles-15}}, {os: {release: sles-15}}]}
        - {cluster: {service: serviceguard, geographically_dispersed: true, round_trip_ms: 5}, nodes: [{os: {release: sles-15}}, {os: {release: sles-15}}]}
        - {cluster: {service: pacemaker, geographically_dispersed: true, round_trip_ms: 5}, nodes: [{os: {release: rhel-8}}, {os: {release: rhel-8}}]}

  - id: doc-sleha-concepts.metro-clusters
    kind: statement
    says: >-
      SUSE supports a single cluster stretched across several sites (a metro cluster), and separate clusters combined into a Geo cluster.
    section: Support of local, metro, and Geo clusters
    words: A single cluster that can stretch over multiple buildings or data centers
    applies: {cluster.geographically_dispersed: true}
    stance: allowed
    asked:
      - Stretch cluster on SLES 15?
      - Can SUSE HA nodes be in different datacenters?
      - We need failover between two buildings on our campus
      - Which multi-site disaster recovery layouts does SLE HA offer?

  - id: doc-sleha-concepts.no-geo-clusters-for-sap
    kind: statement
    says: Geo clusters support neither SAP HANA system replication nor the enqueue replication of S/4HANA and NetWeaver.
    section: Support of local, metro, and Geo clusters, Geo clustering and SAP workloads
    words: "[Geo clusters support no replication of SAP]"
    applies: {cluster.geographically_dispersed: true, workload.product: [sap-hana, sap-s4hana, sap-netweaver]}
    effective: {from: "2022-02-04"}
    stance: not-allowed
    asked:
      - HANA site failover with booth?
      - Can SUSE Geo clustering automate HSR takeover?
      - We want ticket-based DR failover of ASCS and ERS between regions
      - Are SAP workloads supported in a SLES multi-site Geo setup?

  - id: doc-sleha-concepts.storage
    kind: statement
    says: Data may be on a SAN (Fibre Channel, iSCSI), on OCFS2 or Cluster LVM, or be mirrored by DRBD; shared disks are not required.
    section: Storage and data replication
    words: It supports Fibre Channel or iSCSI storage area networks
    stance: allowed
    asked:
      - Storage options for SLE HA 15?
      - Can I build a SUSE cluster without shared storage?
      - We have only local disks and want replication between the nodes
      - Are FC or iSCSI LUNs from NetApp usable for SLES cluster data?

  - id: doc-sleha-concepts.cluster-file-system
    kind: statement
    says: The nodes may share data through OCFS2 and Cluster LVM, which rely on DLM.
    section: Storage and data replication
    words: comes with a cluster-aware file system (OCFS2)
    applies: {cluster.resilient_storage: true}
    stance: allowed
    asked:
      - Cluster filesystem on SLES 15?
      - Can several SUSE nodes mount one LUN at once?
      - Our application needs concurrent write access to a shared volume
      - Do cLVM and OCFS2 need the distributed lock manager?

  - id: doc-sleha-concepts.scenarios
    kind: statement
    says: >-
      The following are supported: active/active and active/passive clusters (N+1, N+M), physical and virtual nodes in one cluster, and Geo
      clusters.
    section: Wide range of clustering scenarios
    words: allowing virtual servers to be clustered with physical servers
    applies: {some: {nodes: {nodes.os.release: sles-15}}}
    stance: allowed
    asked:
      - Supported SLE HA cluster topologies?
      - Can I mix bare metal and VMs in a SLES 15 cluster?
      - We want one spare server to back up several active ones
      - Does SUSE support active-active as well as hot standby and multi-site?

  - id: doc-sleha-concepts.samba
    kind: statement
    says: Samba may be clustered with CTDB.
    section: Storage and data replication
    words: also supports CTDB
    stance: allowed
    asked:
      - Clustered Samba supported on SLES?
      - Does SUSE HA support CTDB?
      - We need a highly available SMB share for Windows clients on Linux
      - Can a CIFS file server run across Pacemaker nodes?

  - id: doc-sleha-concepts.guests
    kind: statement
    says: KVM and Xen guests may be cluster resources.
    section: Support for virtualized environments
    words: Guest systems can be managed as services by the cluster
    applies: {some: {nodes: {nodes.os.release: sles-15}}}
    stance: allowed
    asked:
      - VirtualDomain resources on SLE HA?
      - Can SUSE Pacemaker fail over KVM virtual machines?
      - We want VMs restarted on another SLES host when a hypervisor dies
      - May libvirt or Xen domU instances be cluster-managed?

  - id: doc-sleha-concepts.transports
    kind: statement
    says: The nodes communicate by multicast (udp) or unicast (udpu).
    section: Support of local, metro, and Geo clusters
    words: The cluster uses multicast or unicast for communication between the nodes
    applies: {all: [{cluster.transport: [udp, udpu]}, {some: {nodes: {nodes.os.release: sles-15}}}]}
    stance: allowed
    asked:
      - Corosync transports on SLES 15?
      - Does SUSE HA require multicast?
      - Our switches block IGMP, can the heartbeat use unicast?
      - Which totem protocol can I choose in YaST cluster?

  - id: doc-sleha-concepts.agents
    kind: statement
    says: Resource agents are included for Apache, IPv4 and IPv6 addresses, and many more.
    section: Resource agents
    words: includes many resource agents to manage resources such as Apache
    applies: {some: {nodes: {nodes.os.release: sles-15}}}
    asked:
      - Resource agents shipped with SLE HA 15?
      - Can SUSE Pacemaker manage an IPv6 floating IP?
      - We need web server failover with a VIP, is there a ready-made RA?
      - Are OCF scripts for httpd and IPaddr2 bundled?
