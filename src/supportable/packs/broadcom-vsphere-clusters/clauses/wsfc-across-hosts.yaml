document: wsfc-across-hosts

applies: {all: [{cluster.service: mscs}, {some: {nodes: {nodes.hypervisor: vmware}}}, {cluster.shared_storage: {present: true}}]}

clauses:
  - id: kb313230.nodes
    kind: requirement
    says: On vSphere 7.x, a cluster whose nodes share disks has at most five nodes.
    section: note below the figure
    words: systems support up to five nodes (virtual machines)
    applies: {some: {nodes: {nodes.hypervisor_version: {at_least: "7.0", below: "8.0"}}}}
    requires: {count: {nodes: {at_most: 5}}}
    caps: not-supported
    why: Five is the maximum that the document describes as supported.
    failed: More than five nodes share disks.
    fix: Reduce the cluster to five nodes, or do not use shared disks.
    asked:
      - WSFC node limit ESXi 7
      - Can I run six failover cluster VMs with shared storage on vSphere 7.0?
      - Adding a sixth node to our SQL FCI on ESXi 7 U3, any problem?
      - How many Windows guests may attach the same RDM on VMware 7?
    examples:
      holds:
        - {cluster: {service: mscs, shared_storage: rdm-physical}, nodes: [{hypervisor: vmware, hypervisor_version: "7.0"}, {}, {}, {}, {}]}
        - {cluster: {service: mscs, shared_storage: rdm-physical}, nodes: [{hypervisor: vmware, hypervisor_version: "7.0.3"}, {hypervisor: none, hypervisor_version: none}]}
      fails:
        - {cluster: {service: mscs, shared_storage: rdm-physical}, nodes: [{hypervisor: vmware, hypervisor_version: "7.0"}, {}, {}, {}, {}, {}]}
      unknown:
        - {cluster: {service: mscs, shared_storage: rdm-physical}, nodes: [{hypervisor: vmware}]}
      not-applicable:
        - {cluster: {service: mscs, shared_storage: rdm-physical}, nodes: [{hypervisor: vmware, hypervisor_version: "6.7"}]}
        - {cluster: {service: mscs, shared_storage: rdm-physical}, nodes: [{hypervisor: vmware, hypervisor_version: "8.0"}]}
        - {cluster: {service: mscs, shared_storage: none}, nodes: [{hypervisor: vmware, hypervisor_version: "7.0"}]}
        - {cluster: {service: lifekeeper, shared_storage: rdm-physical}, nodes: [{hypervisor: vmware, hypervisor_version: "7.0"}]}
        - {cluster: {service: mscs, shared_storage: rdm-physical}, nodes: [{hypervisor: kvm, hypervisor_version: "7.0"}]}

  - id: kb313472.nodes
    kind: requirement
    says: On vSphere 8.x, a cluster whose nodes share disks has at most five nodes.
    section: note below the figure
    words: systems support up to five nodes (virtual machines)
    applies: {some: {nodes: {nodes.hypervisor_version: {at_least: "8.0", below: "9.0"}}}}
    requires: {count: {nodes: {at_most: 5}}}
    caps: not-supported
    why: Five is the maximum that the document describes as supported.
    failed: More than five nodes share disks.
    fix: Reduce the cluster to five nodes, or do not use shared disks.
    asked:
      - WSFC node limit ESXi 8
      - Can I run six failover cluster VMs with shared storage on vSphere 8.0?
      - Scaling out our clustered file server on ESXi 8, where is the cap?
      - How many Windows guests may attach the same clustered VMDK on VMware 8?
    examples:
      holds:
        - {cluster: {service: mscs, shared_storage: rdm-physical}, nodes: [{hypervisor: vmware, hypervisor_version: "8.0"}, {}, {}, {}, {}]}
        - {cluster: {service: mscs, shared_storage: rdm-physical}, nodes: [{hypervisor: vmware, hypervisor_version: "8.0.3"}, {hypervisor: none, hypervisor_version: none}]}
      fails:
        - {cluster: {service: mscs, shared_storage: rdm-physical}, nodes: [{hypervisor: vmware, hypervisor_version: "8.0"}, {}, {}, {}, {}, {}]}
      unknown:
        - {cluster: {service: mscs, shared_storage: rdm-physical}, nodes: [{hypervisor: vmware}]}
      not-applicable:
        - {cluster: {service: mscs, shared_storage: rdm-physical}, nodes: [{hypervisor: vmware, hypervisor_version: "7.0.3"}]}
        - {cluster: {service: mscs, shared_storage: rdm-physical}, nodes: [{hypervisor: vmware, hypervisor_version: "9.0"}]}
        - {cluster: {service: mscs, shared_storage: none}, nodes: [{hypervisor: vmware, hypervisor_version: "8.0"}]}
        - {cluster: {service: lifekeeper, shared_storage: rdm-physical}, nodes: [{hypervisor: vmware, hypervisor_version: "8.0"}]}
        - {cluster: {service: mscs, shared_storage: rdm-physical}, nodes: [{hypervisor: kvm, hypervisor_version: "8.0"}]}

  - id: wsfc-across-hosts.protocols
    kind: statement
    says: Raw device mappings and virtual volumes may be on Fibre Channel, FCoE or iSCSI; clustered VMDKs only on Fibre Channel or, with vSphere 8.0 Update 3 and later, NVMe over TCP.
    section: note above the figure
    words: they must be on FC SAN only
    applies: {some: {nodes: {nodes.hypervisor: vmware, nodes.hypervisor_version: {at_least: "7.0", below: "9.0"}}}}
    asked:
      - Clustered VMDK storage protocols
      - Can I use clustered VMDKs on an iSCSI datastore?
      - Our new array is NVMe/TCP, can WSFC shared disks on vSphere 8 go there?
      - Which SAN transports work for RDMs and vVols in a Windows cluster, FC or iSCSI?
