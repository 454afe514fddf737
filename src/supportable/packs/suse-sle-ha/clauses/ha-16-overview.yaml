document: ha-16-overview

applies: {all: [{cluster.service: pacemaker}, {some: {nodes: {nodes.os.release: sles-16}}}]}

clauses:
  - id: ha-16-overview.hybrid
    kind: statement
    says: Physical and virtual nodes may be in one cluster.
    section: Capabilities and benefits
    words: virtual servers can be clustered together with physical servers
    stance: allowed
    asked:
      - Bare metal plus VM in SLE HA 16?
      - Can a SLES 16 cluster mix physical servers and guests?
      - We want a VMware standby for our hardware primary on SUSE 16
      - Are hybrid P2V Pacemaker clusters supported?

  - id: ha-16-overview.storage
    kind: statement
    says: Data may be on a SAN (Fibre Channel, iSCSI) or on Cluster LVM, or be mirrored by DRBD.
    section: Capabilities and benefits
    words: supports Fibre Channel or iSCSI storage area networks
    stance: allowed
    asked:
      - Storage options for SLE HA 16?
      - Is DRBD supported on SLES 16?
      - We have only local disks and want block replication on SUSE 16
      - Can the cluster use FC or iSCSI LUNs with shared volume groups?

  - id: ha-16-overview.agents
    kind: statement
    says: Resource agents are included for Apache, NFS, IPv4 and IPv6 addresses, and many more.
    section: Wide range of resource agents
    words: including Apache, IPv4, IPv6, NFS and many more
    asked:
      - Resource agents shipped with SLE HA 16?
      - Can SLES 16 fail over an NFS server or IPv6 VIP?
      - We need a highly available web server on SUSE 16, is there a ready RA?
      - Are OCF scripts for httpd, nfsserver and IPaddr2 bundled?

  - id: ha-16-overview.metro-clusters
    kind: statement
    says: A cluster may be stretched across several sites (a metro cluster).
    section: Capabilities and benefits
    words: a single cluster that can stretch over multiple buildings or data centers
    applies: {cluster.geographically_dispersed: true}
    stance: allowed
    asked:
      - Stretch cluster on SLES 16?
      - Can SUSE HA 16 nodes be in two datacenters?
      - We want failover between buildings across town with a single Pacemaker
      - Are campus or multi-site clusters supported on version 16?

  - id: ha-16-overview.cluster-file-system
    kind: statement
    says: The nodes may share data through GFS2 and Cluster LVM, which rely on DLM.
    section: Storage and data replication
    words: the cluster Logical Volume Manager
    applies: {cluster.resilient_storage: true}
    stance: allowed
    asked:
      - Cluster filesystem on SLES 16?
      - Can several SUSE 16 nodes mount the same LUN simultaneously?
      - Our active/active application needs concurrent writes to one volume
      - Do GFS2 and lvmlockd need the distributed lock manager?
