document: KB313472

# This clause requires a covered vSphere release; the other clauses encode the guide for each release.
applies:
  all:
    - {cluster.service: [mscs, pacemaker]}
    - {some: {nodes: {nodes.hypervisor: vmware, not: {nodes.hypervisor_version: {below: "6"}}}}}
    - {cluster.shared_storage: {present: true}}

clauses:
  - id: kb313472.releases
    kind: requirement
    says: Broadcom's guides for clusters with shared disks cover this release of vSphere.
    section: title
    words: on VMware vSphere 8.x
    requires: {every: {nodes: {in_matrix: kb313472.releases}}}
    caps: not-listed
    failed: "Broadcom has no guide for clusters with shared disks on vSphere {nodes.hypervisor_version}."
    fix: Look for a newer article, or ask Broadcom.
    why: The guides that were read, for Windows Server (one per release) and for RHEL, cover vSphere 6 to 8.
    asked:
      - WSFC shared disk guide for vSphere 9
      - Does Broadcom document shared disk clustering for my ESXi version?
      - We are moving to VCF 9 and find no failover cluster guidelines, is it covered?
      - Is there still guidance for MSCS on old ESXi 5.5?
    examples:
      holds:
        - {cluster: {service: mscs, shared_storage: rdm-physical}, nodes: [{hypervisor: vmware, hypervisor_version: "6.0"}]}
        - {cluster: {service: mscs, shared_storage: rdm-physical}, nodes: [{hypervisor: vmware, hypervisor_version: "8.0.3"}, {hypervisor: none}]}
      unknown:
        - {cluster: {service: pacemaker, shared_storage: rdm-physical}, nodes: [{hypervisor: vmware, hypervisor_version: "8.0"}, {hypervisor: kvm, hypervisor_version: "7.0"}]}
        - {cluster: {service: mscs, shared_storage: rdm-physical}, nodes: [{hypervisor: vmware, hypervisor_version: "9.0"}]}
        - {cluster: {service: mscs, shared_storage: rdm-physical}, nodes: [{hypervisor: vmware}]}
        - {cluster: {service: mscs, shared_storage: rdm-physical}, nodes: [{hypervisor: vmware, hypervisor_version: none}]}
      not-applicable:
        - {cluster: {service: mscs, shared_storage: rdm-physical}, nodes: [{hypervisor: vmware, hypervisor_version: "5.5"}]}
        - {cluster: {service: none, shared_storage: rdm-physical}, nodes: [{hypervisor: vmware, hypervisor_version: "8.0"}]}
        - {cluster: {service: mscs, shared_storage: none}, nodes: [{hypervisor: vmware, hypervisor_version: "8.0"}]}
        - {cluster: {service: mscs, shared_storage: rdm-physical}, nodes: [{hypervisor: hyper-v, hypervisor_version: "8.0"}]}
