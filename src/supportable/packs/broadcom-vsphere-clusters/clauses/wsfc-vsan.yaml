document: wsfc-vsan

applies: {all: [{cluster.service: mscs}, {some: {nodes: {nodes.hypervisor: vmware}}}]}

clauses:
  - id: wsfc-vsan.from-6.7-update-3
    kind: statement
    says: Starting with vSAN 6.7 Update 3, a Windows cluster may share vSAN disks natively.
    section: Business Case; vSAN Native Support for WSFC
    words: vSAN now supports Windows SQL Server Failover Clusters Instances
    applies: {cluster.shared_storage: vsan}
    stance: allowed
    asked:
      - WSFC on native vSAN
      - Can a SQL Server FCI use shared VMDKs on vSAN?
      - We run VxRail without a SAN, can a failover cluster share disks without the iSCSI target service?
      - Since which version does vSAN handle SCSI-3 persistent reservations for Windows?
