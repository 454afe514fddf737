document: KB313472

# vSphere 8.x.
applies:
  all:
    - {cluster.service: mscs}
    - {some: {nodes: {nodes.hypervisor: vmware}}}
    - {cluster.shared_storage: {present: true}}
    - {some: {nodes: {nodes.hypervisor_version: {at_least: "8.0", below: "9.0"}}}}

clauses:
  - id: kb313472.versions
    kind: requirement
    says: >-
      On vSphere 8.x, each virtual machine runs a Windows Server release that is listed in the table, on the listed minimum vSphere version.
    section: Table 1
    words: Table 1 shows supported versions of Windows OS
    requires: {every: {nodes: {any: [{nodes.hypervisor: {is_not: vmware}}, {nodes.listed_by_hypervisor_vendor: true}]}}}
    caps: not-supported
    failed: "This release of Windows Server is not listed for clusters on this vSphere release[: {nodes.os.release} on vSphere {nodes.hypervisor_version}]."
    fix: Upgrade the hosts, or look up the combination in Broadcom's guide for clusters on vSphere 8.x.
    why: The table is the list of supported versions. The copies that were read end before it, so look up the combination in Table 1 of the article.
    asked:
      - WSFC guest OS matrix for ESXi 8.0
      - Is a Windows Server 2025 failover cluster supported on vSphere 8?
      - Moving to ESXi 8, can we keep our Windows 2012 cluster with shared disks?
      - Which vSphere 8 update do I need at least for clustered Windows guests?
    examples:
      holds:
        - {cluster: {service: mscs, shared_storage: rdm-physical}, nodes: [{os: {release: windows-server-2019}, hypervisor: vmware, listed_by_hypervisor_vendor: true, hypervisor_version: "8.0.3"}, {os: {release: windows-server-2019}, hypervisor: vmware, listed_by_hypervisor_vendor: true, hypervisor_version: "8.0.3"}]}
        - {cluster: {service: mscs, shared_storage: rdm-physical}, nodes: [{os: {release: windows-server-2019}, hypervisor: vmware, listed_by_hypervisor_vendor: true, hypervisor_version: "8.0"}]}
        - {cluster: {service: mscs, shared_storage: rdm-physical}, nodes: [{os: {release: windows-server-2019}, hypervisor: vmware, listed_by_hypervisor_vendor: true, hypervisor_version: "8.0.3"}, {os: {release: windows-server-2019}, hypervisor: none}]}
        - {cluster: {service: mscs, shared_storage: rdm-physical}, nodes: [{os: {release: windows-server-2019}, hypervisor: vmware, listed_by_hypervisor_vendor: true, hypervisor_version: "8.0.3"}, {os: {release: windows-server-2019}, hypervisor: vmware, listed_by_hypervisor_vendor: true, hypervisor_version: "9.0"}]}
        - {cluster: {service: mscs, shared_storage: rdm-physical}, nodes: [{os: {release: windows-server-2019}, hypervisor: vmware, listed_by_hypervisor_vendor: true, hypervisor_version: "8.0.3"}, {os: {release: windows-server-2019}, hypervisor: vmware, listed_by_hypervisor_vendor: true, hypervisor_version: "7.0.3"}]}
      fails:
        - {cluster: {service: mscs, shared_storage: rdm-physical}, nodes: [{os: {release: windows-server-2019}, hypervisor: vmware, listed_by_hypervisor_vendor: false, hypervisor_version: "8.0.3"}]}
        - {cluster: {service: mscs, shared_storage: rdm-physical}, nodes: [{os: {release: windows-server-2019}, hypervisor: vmware, listed_by_hypervisor_vendor: true, hypervisor_version: "8.0.3"}, {os: {release: windows-server-2019}, hypervisor: vmware, listed_by_hypervisor_vendor: false, hypervisor_version: "8.0.3"}]}
      unknown:
        - {cluster: {service: mscs, shared_storage: rdm-physical}, nodes: [{os: {release: windows-server-2019}, hypervisor: vmware, hypervisor_version: "8.0.3"}]}
      not-applicable:
        - {cluster: {service: mscs, shared_storage: rdm-physical, within_hypervisor_limits: true}, nodes: [{os: {release: windows-server-2019}, hypervisor: vmware, listed_by_hypervisor_vendor: true, hypervisor_version: "7.0.3"}]}
        - {cluster: {service: mscs, shared_storage: rdm-physical, within_hypervisor_limits: true}, nodes: [{os: {release: windows-server-2019}, hypervisor: vmware, listed_by_hypervisor_vendor: true, hypervisor_version: "9.0"}]}
        - {cluster: {service: mscs, shared_storage: rdm-physical, within_hypervisor_limits: true}, nodes: [{os: {release: windows-server-2019}, hypervisor: hyper-v, listed_by_hypervisor_vendor: true, hypervisor_version: "8.0.3"}]}
        - {cluster: {service: pacemaker, shared_storage: rdm-physical, within_hypervisor_limits: true}, nodes: [{os: {release: windows-server-2019}, hypervisor: vmware, listed_by_hypervisor_vendor: true, hypervisor_version: "8.0.3"}, {os: {release: windows-server-2019}, hypervisor: vmware, listed_by_hypervisor_vendor: true, hypervisor_version: "8.0.3"}]}
        - {cluster: {service: mscs, shared_storage: none, within_hypervisor_limits: true}, nodes: [{os: {release: windows-server-2019}, hypervisor: vmware, listed_by_hypervisor_vendor: true, hypervisor_version: "8.0.3"}, {os: {release: windows-server-2019}, hypervisor: vmware, listed_by_hypervisor_vendor: true, hypervisor_version: "8.0.3"}]}

  - id: kb313472.different-hosts
    kind: recommendation
    says: Keep the nodes on different hosts. Running them on one host is not recommended, and is never for production use.
    section: introduction
    words: The CIB solution should not be used for any production implementations
    requires: {cluster.nodes_share_host: false}
    asked:
      - cluster in a box (CIB) on vSphere 8
      - Is it OK to keep both WSFC VMs on a single ESXi 8 host?
      - We only have one server, can our production SQL FCI nodes share it?
      - Do Windows cluster guests need a DRS anti-affinity rule?
    examples:
      holds:
        - {cluster: {service: mscs, shared_storage: rdm-physical, nodes_share_host: false}, nodes: [{os: {release: windows-server-2019}, hypervisor: vmware, hypervisor_version: "8.0.2"}, {os: {release: windows-server-2019}, hypervisor: vmware, hypervisor_version: "8.0.2"}]}
      fails:
        - {cluster: {service: mscs, shared_storage: rdm-physical, nodes_share_host: true}, nodes: [{os: {release: windows-server-2019}, hypervisor: vmware, hypervisor_version: "8.0.2"}, {os: {release: windows-server-2019}, hypervisor: vmware, hypervisor_version: "8.0.2"}]}
      unknown:
        - {cluster: {service: mscs, shared_storage: rdm-physical}, nodes: [{os: {release: windows-server-2019}, hypervisor: vmware, hypervisor_version: "8.0.2"}, {os: {release: windows-server-2019}, hypervisor: vmware, hypervisor_version: "8.0.2"}]}

  - id: kb313472.physical-nodes
    kind: statement
    says: A cluster may combine physical nodes and virtual machines.
    section: introduction
    words: WSFC consisting of both physical nodes and virtual machine is supported
    stance: allowed
    asked:
      - mixed physical and virtual WSFC nodes
      - Can a bare metal server and a VMware VM be in the same failover cluster?
      - Doing P2V of our SQL cluster one node at a time onto vSphere, supported?
      - Is an N+1 setup with a virtual standby for a hardware node allowed?

  - id: kb313472.see-microsoft
    kind: include
    documents: [KB2775067]
    says: The guest configuration conforms to Microsoft's own support policy.
    section: introduction
    words: conform to Microsoft’s supportability as it relates to the in-guest configuration
    stance: required
    asked:
      - Do Microsoft's cluster rules still apply inside VMs on vSphere 8?
      - Whose guidelines govern in-guest WSFC settings on ESXi 8?
