document: ahv-guide

applies: {some: {nodes: {nodes.hypervisor: nutanix-ahv}}}

clauses:
  - id: ahv-guide.not-nested
    kind: statement
    says: Nutanix does not support nested virtualization on AHV 5.20.
    section: Limitations
    words: Nutanix does not support nested virtualization (nested VMs)
    stance: not-allowed
    asked:
      - AHV nested virtualization
      - Can I run Hyper-V or ESXi inside a Nutanix VM?
      - Developers want WSL2 or KVM within an Acropolis guest, is that supported?
      - Will Nutanix help with a hypervisor running on top of AHV?
