document: sles-12-virtualisation

applies: {all: [{cluster.service: pacemaker}, {some: {nodes: {nodes.os.release: sles-12}}}]}

clauses:
  - id: sles-12-virtualisation.hosts
    kind: statement
    says: >-
      SLES 12 SP5 is supported as a guest on KVM and Xen on SLES, ESXi 6.5 and 6.7, Hyper-V up to Windows Server 2019, XenServer 7.0, 7.1
      and 8.0, and Oracle VM 3.4.
    section: 7.1 Host Environments (Hypervisors)
    words: The following 3rd party host environments are supported
    applies: {every: {nodes: {all: [{nodes.cloud: none}, {any: [{nodes.hypervisor: [kvm, xen], nodes.guest_listed: true}, {nodes.hypervisor: vmware, nodes.hypervisor_version: {at_least: "6.5", below: "7"}}, {nodes.hypervisor: hyper-v, nodes.hypervisor_version: ["2008 R2", "2012", "2012 R2", "2016", "2019"]}, {nodes.hypervisor: xenserver, nodes.hypervisor_version: ["7.0", "7.1", "8.0"]}, {nodes.hypervisor: oracle-vm-server, nodes.hypervisor_version: {at_least: "3.4", below: "3.5"}}]}]}}}
    answers: [hypervisor]
    stance: allowed
    asked:
      - Supported hypervisors for SLES 12 SP5?
      - Can SLES 12 run on vSphere 7 or Hyper-V 2022?
      - We are upgrading our VMware hosts and still have SUSE 12 VMs
      - Is Citrix Hypervisor or OVM a valid host for SLES 12?
