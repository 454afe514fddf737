document: wsfc-clustered-vmdk

applies: {all: [{cluster.service: mscs}, {some: {nodes: {nodes.hypervisor: vmware}}}, {cluster.shared_storage: {present: true}}]}

clauses:
  - id: wsfc-clustered-vmdk.from-7.0
    kind: statement
    says: Starting with vSphere 7.0, a VMDK on a clustered datastore may be used as a shared cluster disk.
    section: opening
    words: vSphere 7.0 introduces support for the use of VMDKs
    applies: {cluster.shared_storage: vmdk-clustered}
    stance: allowed
    asked:
      - WSFC without RDMs on VMware
      - Can a Windows failover cluster share a VMDK on VMFS?
      - We want to get rid of raw device mappings for our SQL FCI, which ESXi version allows it?
      - Are clustered VMDKs available in vSphere 6.7?
