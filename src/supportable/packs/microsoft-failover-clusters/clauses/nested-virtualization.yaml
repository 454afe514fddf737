document: nested-virtualization

clauses:
  - id: nested-virtualization.on-hyper-v
    kind: requirement
    says: Hyper-V runs nested in Hyper-V and Azure virtual machines, not on VMware, KVM or another third-party hypervisor.
    section: Hyper-V virtualization on non-Microsoft virtualization
    words: Hyper-V virtualization on non-Microsoft virtualization isn't supported
    applies: {all: [{workload.product: hyper-v}, {some: {nodes: {nodes.virtual: true}}}]}
    requires: {every: {nodes: {nodes.hypervisor: [none, hyper-v, azure-local]}}}
    caps: not-supported
    why: The page uses these words, and refers the reader to the vendor of that hypervisor.
    failed: Hyper-V is not supported nested in virtual machines on {nodes.hypervisor}.
    fix: Run Hyper-V on physical servers.
    asked:
      - Nested Hyper-V on ESXi
      - Does Microsoft support the Hyper-V role inside a VMware VM?
      - We want Hyper-V in a Proxmox or Nutanix guest, is that supported?
      - On which platforms may Hyper-V itself be virtualized, Azure included?
    examples:
      holds:
        - {workload: {product: hyper-v}, nodes: [{virtual: true, hypervisor: hyper-v}, {virtual: true, hypervisor: azure-local}, {virtual: false, hypervisor: none}]}
      fails:
        - {workload: {product: hyper-v}, nodes: [{virtual: true, hypervisor: vmware}, {virtual: true, hypervisor: hyper-v}]}
      unknown:
        - {workload: {product: hyper-v}, nodes: [{virtual: true}]}
      not-applicable:
        - {workload: {product: hyper-v}, nodes: [{virtual: false}]}
        - {workload: {product: other}, nodes: [{virtual: true, hypervisor: vmware}]}

  - id: nested-virtualization.not-for-clusters
    kind: statement
    says: Nested virtualization of Hyper-V on Hyper-V is supported in production, but is not suitable for failover clusters.
    section: Supported scenarios
    words: Nested Virtualization isn't suitable for Windows Server Failover Clustering
    applies: {all: [{workload.product: hyper-v}, {some: {nodes: {nodes.os.release: {at_least: windows-server-2016}}}}]}
    asked:
      - Nested virtualization in production
      - Is Hyper-V inside Hyper-V supported outside the lab?
      - We plan a WSFC on nested guests, is that appropriate?
      - Can VMs within VMs carry real workloads or failover clustering?

  - id: nested-virtualization.azure-local
    kind: requirement
    says: Azure Local runs on physical machines; nested in virtual machines it is for evaluation only.
    section: Azure Local nested on Hyper-V VMs
    words: production environments in a nested configuration aren't supported
    applies: {some: {nodes: {nodes.os.release: azure-local}}}
    requires: {every: {nodes: {nodes.virtual: false}}}
    caps: not-supported
    why: The page allows it for evaluation, and promises no support for that.
    failed: Azure Local itself runs in virtual machines, which is for evaluation only.
    fix: Use physical machines from the Azure Local catalogue.
    effective: {from: "2020-12-10"}
    stance: limited
    asked:
      - Virtual Azure Local deployment
      - Can I run Azure Stack HCI in VMs for production?
      - Our nested Azure Local proof of concept works well, can we go live on it?
      - Does Azure Local require bare metal?
    examples:
      holds:
        - {nodes: [{os: {release: azure-local}, virtual: false}, {os: {release: windows-server-2025}, virtual: false}]}
      fails:
        - {nodes: [{os: {release: azure-local}, virtual: true}, {os: {release: azure-local}, virtual: false}]}
      unknown:
        - {nodes: [{os: {release: azure-local}}]}
      not-applicable:
        - {nodes: [{os: {release: windows-server-2025}, virtual: true}]}

  - id: nested-virtualization.no-other-hypervisor
    kind: statement
    says: A third-party hypervisor is not supported inside a Hyper-V virtual machine.
    section: Non-Microsoft virtualization on Hyper-V virtualization
    words: Non-Microsoft virtualization on Hyper-V virtualization isn't supported
    applies: {all: [{workload.product: hyper-v}, {some: {nodes: {nodes.os.release: {at_least: windows-server-2016}}}}]}
    stance: not-allowed
    asked:
      - ESXi inside Hyper-V
      - Can I run KVM or Proxmox in a Hyper-V VM?
      - Developers want VirtualBox within their Hyper-V guests, does Microsoft support it?
      - Is third-party virtualization software allowed nested on Hyper-V?

  - id: nested-virtualization.hosts-of-clusters
    kind: requirement
    says: The hosts of a Hyper-V cluster are not virtual machines.
    section: Supported scenarios
    words: Nested Virtualization isn't suitable for Windows Server Failover Clustering
    applies: {all: [{workload.product: hyper-v, cluster.service: mscs}, {some: {nodes: {nodes.hypervisor: [hyper-v, azure-local]}}}]}
    requires: never
    caps: not-as-asked
    why: The page calls it not suitable. The level is limited, because Microsoft does not say "unsupported".
    failed: Nested virtualization is not suitable for a failover cluster.
    fix: Use physical hosts for production.
    asked:
      - Nested Hyper-V failover cluster
      - Can Hyper-V cluster nodes themselves be VMs?
      - We built our Hyper-V cluster from virtual hosts, is it fit for production?
      - Must clustered hypervisor hosts be physical servers?
    examples:
      fails:
        - {workload: {product: hyper-v}, cluster: {service: mscs}, nodes: [{hypervisor: hyper-v}, {hypervisor: none}]}
        - {workload: {product: hyper-v}, cluster: {service: mscs}, nodes: [{hypervisor: azure-local}]}
      unknown:
        - {workload: {product: hyper-v}, cluster: {service: mscs}}
      not-applicable:
        - {workload: {product: hyper-v}, cluster: {service: mscs}, nodes: [{hypervisor: none}]}
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{hypervisor: hyper-v}]}
        - {workload: {product: hyper-v}, cluster: {service: lifekeeper}, nodes: [{hypervisor: hyper-v}]}
