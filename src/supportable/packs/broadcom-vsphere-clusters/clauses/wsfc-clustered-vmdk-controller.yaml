document: wsfc-clustered-vmdk

applies: {all: [{cluster.service: mscs}, {some: {nodes: {nodes.hypervisor: vmware}}}]}

clauses:
  - id: wsfc-clustered-vmdk.nvme-controller
    kind: requirement
    says: Attaching clustered VMDKs to a virtual NVMe controller requires at least vSphere 8.0 Update 2 and Windows Server 2022.
    section: opening
    words: "[8.0 U2 supports virtual NVMe adapters with Windows Server 2022 or later]"
    applies: {cluster.shared_storage: vmdk-clustered, cluster.shared_disk_controller: nvme}
    requires: {every: {nodes: {nodes.hypervisor_version: {at_least: "8.0.2"}, nodes.os.release: {at_least: windows-server-2022}}}}
    caps: not-supported
    failed: Clustered VMDKs are attached to a virtual NVMe controller, which needs vSphere 8.0 Update 2 and Windows Server 2022.
    fix: Use a VMware Paravirtual controller.
    why: The page lists the releases in which this became supported.
    asked:
      - vNVMe adapter for WSFC shared disks
      - Can a Windows Server 2019 cluster use a virtual NVMe controller for clustered VMDKs?
      - We want to swap PVSCSI for NVMe on our SQL FCI VMs, what versions are needed?
      - Does ESXi 7 allow shared cluster disks on the NVMe adapter?
    examples:
      holds:
        - {cluster: {service: mscs, shared_storage: vmdk-clustered, shared_disk_controller: nvme}, nodes: [{hypervisor: vmware, hypervisor_version: "8.0.2", os: {release: windows-server-2022}}]}
        - {cluster: {service: mscs, shared_storage: vmdk-clustered, shared_disk_controller: nvme}, nodes: [{hypervisor: vmware, hypervisor_version: "8.0.2.1", os: {release: windows-server-2022}}]}
        - {cluster: {service: mscs, shared_storage: vmdk-clustered, shared_disk_controller: nvme}, nodes: [{hypervisor: vmware, hypervisor_version: "8.0.2", os: {release: windows-server-2025}}]}
      fails:
        - {cluster: {service: mscs, shared_storage: vmdk-clustered, shared_disk_controller: nvme}, nodes: [{hypervisor: vmware, hypervisor_version: "8.0.2", os: {release: windows-server-2019}}]}
        - {cluster: {service: mscs, shared_storage: vmdk-clustered, shared_disk_controller: nvme}, nodes: [{hypervisor: vmware, hypervisor_version: 7, os: {release: windows-server-2025}}, {hypervisor: vmware, hypervisor_version: "8.0.2", os: {release: windows-server-2025}}]}
      unknown:
        - {cluster: {service: mscs, shared_storage: vmdk-clustered, shared_disk_controller: nvme}, nodes: [{hypervisor: vmware, hypervisor_version: "8.0.2"}]}
        - {cluster: {service: mscs, shared_storage: vmdk-clustered, shared_disk_controller: nvme}, nodes: [{hypervisor: vmware, hypervisor_version: "8.0.2"}, {hypervisor: other, hypervisor_version: "8.0.2"}]}
      not-applicable:
        - {cluster: {service: mscs, shared_storage: vmdk-clustered, shared_disk_controller: nvme}, nodes: [{hypervisor: other, hypervisor_version: "8.0.2"}]}
        - {cluster: {service: mscs, shared_storage: vmdk-clustered, shared_disk_controller: other}, nodes: [{hypervisor: vmware, hypervisor_version: "8.0.2", os: {release: windows-server-2022}}]}
        - {cluster: {service: mscs, shared_storage: rdm-physical, shared_disk_controller: nvme}, nodes: [{hypervisor: vmware, hypervisor_version: 7, os: {release: windows-server-2022}}]}
        - {cluster: {service: veritas-cluster-server, shared_storage: vmdk-clustered, shared_disk_controller: nvme}, nodes: [{hypervisor: vmware, hypervisor_version: "8.0.2.1", os: {release: windows-server-2022}}]}
