# Words for a hypervisor. A container, a privileged domain (xen-dom0) and a partition of hardware are not virtual machines, so they are omitted.
names: evidence/virtualisation
about: What programs that look for a hypervisor print.
sources:
  systemd:
    title: systemd-detect-virt(1) and src/basic/virt.c of systemd (the table of identifiers)
    address: https://www.freedesktop.org/software/systemd/man/latest/systemd-detect-virt.html
    retrieved: "2026-11-25"
    confidence: full
  virt-what:
    title: virt-what(1), FACTS
    address: https://people.redhat.com/~rjones/virt-what/
    retrieved: "2026-11-25"
    confidence: full
  facter:
    title: Core facts of Facter (`virtual`, `cloud.provider`) and its source (virtual_detector.rb, facts_utils.rb, windows/virtualization.rb)
    address: https://github.com/puppetlabs/facter
    retrieved: "2026-12-22"
    confidence: full
  ansible:
    title: The setup modules of Ansible (`ansible_virtualization_type`; module_utils/facts/virtual/linux.py)
    address: https://github.com/ansible/ansible
    retrieved: "2026-12-22"
    confidence: full
entries:
  - {name: none, source: systemd, place: OPTIONS, nodes.virtual: false}
  - {name: physical, source: facter, place: virtual, nodes.virtual: false}
  - {name: kvm, source: systemd, place: table of identifiers; virt-what prints the same, nodes.virtual: true, nodes.hypervisor: kvm}
  - {name: qemu, source: systemd, place: table of identifiers, nodes.virtual: true}
  - {name: vmware, source: systemd, place: table of identifiers; virt-what prints the same, nodes.virtual: true, nodes.hypervisor: vmware}
  - {name: microsoft, source: systemd, place: table of identifiers, nodes.virtual: true, nodes.hypervisor: hyper-v}
  - {name: oracle, source: systemd, place: table of identifiers, nodes.virtual: true, nodes.hypervisor: virtualbox}
  - {name: xen, source: systemd, place: table of identifiers, nodes.virtual: true, nodes.hypervisor: xen}
  - {name: zvm, source: systemd, place: table of identifiers, nodes.virtual: true, nodes.hypervisor: z-vm}
  - {name: amazon, source: systemd, place: table of identifiers, nodes.virtual: true, nodes.cloud: aws}
  - {name: bochs, source: systemd, place: table of identifiers, nodes.virtual: true, nodes.hypervisor: other}
  - {name: parallels, source: systemd, place: table of identifiers, nodes.virtual: true, nodes.hypervisor: other}
  - {name: bhyve, source: systemd, place: table of identifiers, nodes.virtual: true, nodes.hypervisor: other}
  - {name: google, source: systemd, place: table of identifiers; KVM by KVM_SYS_VENDORS of Ansible, nodes.virtual: true, nodes.hypervisor: kvm, nodes.cloud: google-cloud}
  - {name: vm-other, source: systemd, place: table of identifiers, nodes.virtual: true}
  - {name: powervm, source: systemd, place: table of identifiers, nodes.virtual: true}
  - {name: qnx, source: systemd, place: table of identifiers, nodes.virtual: true, nodes.hypervisor: other}
  - {name: acrn, source: systemd, place: table of identifiers, nodes.virtual: true, nodes.hypervisor: other}
  - {name: apple, source: systemd, place: table of identifiers, nodes.virtual: true, nodes.hypervisor: other}
  - {name: sre, source: systemd, place: table of identifiers, nodes.virtual: true, nodes.hypervisor: other}
  - {name: uml, source: systemd, place: table of identifiers, nodes.virtual: true, nodes.hypervisor: other}
  - {name: gce, source: facter, place: check_gce; KVM by KVM_SYS_VENDORS of Ansible, nodes.virtual: true, nodes.hypervisor: kvm, nodes.cloud: google-cloud}
  - {name: xenhvm, source: facter, place: HYPERVISORS_HASH, nodes.virtual: true, nodes.hypervisor: xen}
  - {name: xenu, source: facter, place: cloud/provider.rb, nodes.virtual: true, nodes.hypervisor: xen}
  - {name: ahv, source: facter, place: MODEL_HASH, nodes.virtual: true, nodes.hypervisor: nutanix-ahv}
  - {name: openstack, source: facter, place: MODEL_HASH, nodes.virtual: true}
  - {name: virtualpc, source: ansible, place: get_virtual_facts, nodes.virtual: true}
  - {name: kubevirt, source: ansible, place: get_virtual_facts, nodes.virtual: true, nodes.hypervisor: kvm}
  - {name: rhv, source: ansible, place: get_virtual_facts, nodes.virtual: true, nodes.hypervisor: kvm}
  - {name: hyperv, source: virt-what, place: hyperv, nodes.virtual: true, nodes.hypervisor: hyper-v}
  - {name: hyper-v, source: ansible, place: ansible_virtualization_type, nodes.virtual: true, nodes.hypervisor: hyper-v}
  - {name: virtualbox, source: virt-what, place: virtualbox, nodes.virtual: true, nodes.hypervisor: virtualbox}
  - {name: rhev, source: virt-what, place: rhev, nodes.virtual: true, nodes.hypervisor: kvm}
  - {name: ovirt, source: virt-what, place: ovirt, nodes.virtual: true, nodes.hypervisor: kvm}
  - {name: redhat, source: virt-what, place: redhat, nodes.virtual: true}
  - {name: xen-hvm, source: virt-what, place: xen-hvm, nodes.virtual: true, nodes.hypervisor: xen}
  - {name: xen-domu, source: virt-what, place: xen-domU, nodes.virtual: true, nodes.hypervisor: xen}
  - {name: ibm_power-kvm, source: virt-what, place: ibm_power-kvm, nodes.virtual: true, nodes.hypervisor: kvm}
  - {name: ibm_systemz-zvm, source: virt-what, place: ibm_systemz-zvm, nodes.virtual: true, nodes.hypervisor: z-vm}
  - {name: ibm_systemz-kvm, source: virt-what, place: ibm_systemz-kvm, nodes.virtual: true, nodes.hypervisor: kvm}
  - {name: nutanix_ahv, source: virt-what, place: nutanix_ahv, nodes.virtual: true, nodes.hypervisor: nutanix-ahv}
  - {name: aws, source: virt-what, place: aws, nodes.cloud: aws}
  - {name: google_cloud, source: virt-what, place: google_cloud, nodes.cloud: google-cloud}
  - {name: alibaba_cloud, source: virt-what, place: alibaba_cloud, nodes.cloud: alibaba-cloud}
