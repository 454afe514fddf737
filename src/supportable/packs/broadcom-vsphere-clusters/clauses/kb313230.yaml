document: KB313230

# vSphere 7.x.
applies:
  all:
    - {cluster.service: mscs}
    - {some: {nodes: {nodes.hypervisor: vmware}}}
    - {cluster.shared_storage: {present: true}}
    - {some: {nodes: {nodes.hypervisor_version: {at_least: "7.0", below: "8.0"}}}}

clauses:
  - id: kb313230.versions
    kind: requirement
    says: >-
      On vSphere 7.x, each virtual machine runs a Windows Server release that is listed in the table, on the listed minimum vSphere version.
    section: Table 1
    words: "[Table 1 shows the supported versions]"
    requires: {every: {nodes: {any: [{nodes.hypervisor: {is_not: vmware}}, {nodes.listed_by_hypervisor_vendor: true}]}}}
    caps: not-supported
    failed: "This release of Windows Server is not listed for clusters on this vSphere release[: {nodes.os.release} on vSphere {nodes.hypervisor_version}]."
    fix: Upgrade the hosts, or look up the combination in Broadcom's guide for clusters on vSphere 7.x.
    why: The table is the list of supported versions. The copies that were read end before it, so look up the combination in Table 1 of the article.
    asked:
      - WSFC guest OS matrix for ESXi 7.0
      - Is a Windows Server 2022 failover cluster supported on vSphere 7?
      - Upgrading hosts to ESXi 7, can our old Windows 2008 R2 cluster stay?
      - Which vSphere 7 update do I need at least for my clustered Windows guests?
    examples:
      holds:
        - {cluster: {service: mscs, shared_storage: rdm-physical}, nodes: [{os: {release: windows-server-2019}, hypervisor: vmware, listed_by_hypervisor_vendor: true, hypervisor_version: "7.0.3"}, {os: {release: windows-server-2019}, hypervisor: vmware, listed_by_hypervisor_vendor: true, hypervisor_version: "7.0.3"}]}
        - {cluster: {service: mscs, shared_storage: rdm-physical}, nodes: [{os: {release: windows-server-2019}, hypervisor: vmware, listed_by_hypervisor_vendor: true, hypervisor_version: "7.0"}]}
        - {cluster: {service: mscs, shared_storage: rdm-physical}, nodes: [{os: {release: windows-server-2019}, hypervisor: vmware, listed_by_hypervisor_vendor: true, hypervisor_version: "7.0.3"}, {os: {release: windows-server-2019}, hypervisor: none}]}
        - {cluster: {service: mscs, shared_storage: rdm-physical}, nodes: [{os: {release: windows-server-2019}, hypervisor: vmware, listed_by_hypervisor_vendor: true, hypervisor_version: "7.0.3"}, {os: {release: windows-server-2019}, hypervisor: vmware, listed_by_hypervisor_vendor: true, hypervisor_version: "8.0"}]}
        - {cluster: {service: mscs, shared_storage: rdm-physical}, nodes: [{os: {release: windows-server-2019}, hypervisor: vmware, listed_by_hypervisor_vendor: true, hypervisor_version: "7.0.3"}, {os: {release: windows-server-2019}, hypervisor: vmware, listed_by_hypervisor_vendor: true, hypervisor_version: "6.7.3"}]}
      fails:
        - {cluster: {service: mscs, shared_storage: rdm-physical}, nodes: [{os: {release: windows-server-2019}, hypervisor: vmware, listed_by_hypervisor_vendor: false, hypervisor_version: "7.0.3"}]}
        - {cluster: {service: mscs, shared_storage: rdm-physical}, nodes: [{os: {release: windows-server-2019}, hypervisor: vmware, listed_by_hypervisor_vendor: true, hypervisor_version: "7.0.3"}, {os: {release: windows-server-2019}, hypervisor: vmware, listed_by_hypervisor_vendor: false, hypervisor_version: "7.0.3"}]}
      unknown:
        - {cluster: {service: mscs, shared_storage: rdm-physical}, nodes: [{os: {release: windows-server-2019}, hypervisor: vmware, hypervisor_version: "7.0.3"}]}
      not-applicable:
        - {cluster: {service: mscs, shared_storage: rdm-physical, within_hypervisor_limits: true}, nodes: [{os: {release: windows-server-2019}, hypervisor: vmware, listed_by_hypervisor_vendor: true, hypervisor_version: "6.7.3"}]}
        - {cluster: {service: mscs, shared_storage: rdm-physical, within_hypervisor_limits: true}, nodes: [{os: {release: windows-server-2019}, hypervisor: vmware, listed_by_hypervisor_vendor: true, hypervisor_version: "8.0"}]}
        - {cluster: {service: mscs, shared_storage: rdm-physical, within_hypervisor_limits: true}, nodes: [{os: {release: windows-server-2019}, hypervisor: hyper-v, listed_by_hypervisor_vendor: true, hypervisor_version: "7.0.3"}]}
        - {cluster: {service: pacemaker, shared_storage: rdm-physical, within_hypervisor_limits: true}, nodes: [{os: {release: windows-server-2019}, hypervisor: vmware, listed_by_hypervisor_vendor: true, hypervisor_version: "7.0.3"}, {os: {release: windows-server-2019}, hypervisor: vmware, listed_by_hypervisor_vendor: true, hypervisor_version: "7.0.3"}]}
        - {cluster: {service: mscs, shared_storage: none, within_hypervisor_limits: true}, nodes: [{os: {release: windows-server-2019}, hypervisor: vmware, listed_by_hypervisor_vendor: true, hypervisor_version: "7.0.3"}, {os: {release: windows-server-2019}, hypervisor: vmware, listed_by_hypervisor_vendor: true, hypervisor_version: "7.0.3"}]}

  - id: kb313230.different-hosts
    kind: recommendation
    says: Keep the nodes on different hosts. Running them on one host is not recommended, and is never for production use.
    section: introduction
    words: The CIB solution should not be used for any production implementations
    requires: {cluster.nodes_share_host: false}
    asked:
      - cluster in a box on vSphere 7
      - Can both WSFC VMs run on the same ESXi 7 host?
      - DRS put both SQL FCI nodes on one host, is that a problem?
      - Should I set anti-affinity rules to separate Windows cluster guests?
    examples:
      holds:
        - {cluster: {service: mscs, shared_storage: rdm-physical, nodes_share_host: false}, nodes: [{os: {release: windows-server-2019}, hypervisor: vmware, hypervisor_version: "7.0.3"}]}
      fails:
        - {cluster: {service: mscs, shared_storage: rdm-physical, nodes_share_host: true}, nodes: [{os: {release: windows-server-2019}, hypervisor: vmware, hypervisor_version: "7.0.3"}]}
      unknown:
        - {cluster: {service: mscs, shared_storage: rdm-physical}, nodes: [{os: {release: windows-server-2019}, hypervisor: vmware, hypervisor_version: "7.0.3"}]}

  - id: kb313230.see-microsoft
    kind: include
    documents: [KB2775067]
    says: The guest configuration conforms to Microsoft's own support policy.
    section: introduction
    words: conform to Microsoft’s supportability as it relates to the in-guest configuration
    stance: required
    asked:
      - Do Microsoft's cluster rules still apply inside VMs on vSphere 7?
      - Whose guidelines govern in-guest WSFC settings on ESXi 7?
