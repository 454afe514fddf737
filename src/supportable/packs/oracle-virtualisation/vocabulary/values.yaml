values:
  nodes.hypervisor:
    - id: virtualbox
      name: VirtualBox
      full_name: Oracle VM VirtualBox
      aliases: [VBox, Oracle VirtualBox, innotek VirtualBox, innotek GmbH VirtualBox]
      implies: {nodes.virtual: true}
    - id: oracle-linux-kvm
      name: Oracle Linux KVM
      aliases: [Oracle KVM, Oracle Linux Virtualization Manager, OLVM]
      implies: {nodes.virtual: true}
      built_on: kvm
    - id: oracle-vm-server
      name: Oracle VM Server
      aliases: [Oracle VM, OVM, Oracle VM Server for x86]
      implies: {nodes.virtual: true}
      built_on: xen
  nodes.cloud:
    - id: oracle-cloud
      name: Oracle Cloud
      full_name: Oracle Cloud Infrastructure
      aliases: [OCI, Oracle OCI]
      implies: {nodes.virtual: true}
