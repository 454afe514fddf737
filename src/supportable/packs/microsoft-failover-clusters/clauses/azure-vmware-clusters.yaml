document: azure-vmware-clusters

applies: {all: [{cluster.service: mscs, cluster.shared_storage: vsan}, {some: {nodes: {nodes.cloud: azure-vmware-solution}}}]}

clauses:
  - id: azure-vmware-clusters.five-nodes
    kind: requirement
    says: On Azure VMware Solution, a cluster with shared vSAN disks has at most five nodes.
    section: Supported configurations
    words: Up to five nodes (VMs) per a WSFC instance
    level_words: Currently, the configurations supported are
    requires: {count: {nodes: {at_most: 5}}}
    caps: not-supported
    why: The page lists the configurations that are supported.
    failed: The cluster has more than five nodes on Azure VMware Solution.
    fix: Split it into clusters of at most five nodes.
    asked:
      - AVS WSFC node limit
      - Can I run six failover cluster VMs with shared disks on Azure VMware Solution?
      - Migrating a large SQL FCI to AVS, how many nodes may it keep?
      - What is the maximum size of a Windows cluster on AVS vSAN?
    examples:
      holds:
        - {cluster: {service: mscs, shared_storage: vsan}, nodes: [{cloud: azure-vmware-solution}, {}, {}, {}, {}]}
      fails:
        - {cluster: {service: mscs, shared_storage: vsan}, nodes: [{cloud: azure-vmware-solution}, {}, {}, {}, {}, {}]}
      unknown:
        - {cluster: {service: mscs}, nodes: [{cloud: azure-vmware-solution}, {}, {}, {}, {}, {}]}
      not-applicable:
        - {cluster: {service: mscs, shared_storage: none}, nodes: [{cloud: azure-vmware-solution}]}
        - {cluster: {service: lifekeeper, shared_storage: vsan}, nodes: [{cloud: azure-vmware-solution}]}
        - {cluster: {service: mscs, shared_storage: vsan}, nodes: [{cloud: none}]}

  - id: azure-vmware-clusters.ruled-out
    kind: statement
    says: On Azure VMware Solution, a cluster with shared disks does not use a vSAN stretched cluster, Enhanced vMotion Compatibility (EVC) or live Storage vMotion.
    section: Unsupported scenarios
    words: The following functionalities aren't supported for WSFC on Azure VMware Solution
    stance: required
    asked:
      - WSFC limitations on AVS
      - Can a shared disk cluster run on a stretched Azure VMware Solution private cloud?
      - We need to svMotion running SQL FCI nodes in AVS, is that supported?
      - May EVC mode be enabled for Windows cluster VMs on AVS?
