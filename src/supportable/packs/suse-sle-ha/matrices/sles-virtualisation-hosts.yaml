# On which hosts SUSE supports SLES 15 and 16 as a guest.
matrix: sles-15-virtualisation.hosts
document: sles-15-virtualisation
section: Supported host environments (hypervisors)
words: The following third-party host environments are supported
unlisted: unknown
unlisted_why: The lists show what is supported and point to SUSE's YES certification database for the rest; look up the combination there.
columns: [nodes.os.release, nodes.hypervisor, nodes.hypervisor_version, nodes.cloud, nodes.guest_listed, nodes.virtual]
rows:
  - {id: physical, nodes.virtual: false}
  # The oldest releases of ESXi and of Oracle Linux KVM are in sles-15-virtualisation.oldest-hosts.
  - {id: sles-15-on-vmware, nodes.os.release: sles-15, nodes.hypervisor: vmware, nodes.hypervisor_version: {below: "9"}}
  - {id: sles-15-on-others, nodes.os.release: sles-15, nodes.hypervisor: [hyper-v, xenserver, nutanix-ahv]}
  # The topic on SLES 16: SUSE/doc-modular, references/virtualization-support.xml, commit cdfbc84f.
  - {id: sles-16-on-vmware, nodes.os.release: sles-16, nodes.hypervisor: vmware, nodes.hypervisor_version: {below: "9"}}
  # Of Hyper-V it names Windows Server 2019, 2022 and 2025.
  - {id: sles-16-on-hyper-v, nodes.os.release: sles-16, nodes.hypervisor: hyper-v, nodes.hypervisor_version: ["2019", "2022", "2025"]}
  - {id: sles-16-on-others, nodes.os.release: sles-16, nodes.hypervisor: nutanix-ahv}
  - {id: on-oracle-kvm, nodes.os.release: [sles-15, sles-16], nodes.hypervisor: oracle-linux-kvm, nodes.hypervisor_version: {below: "9"}}
  - {id: sles-16-on-oracle-vm, nodes.os.release: sles-16, nodes.hypervisor: oracle-vm-server, nodes.hypervisor_version: {at_least: "3"}}
  - {id: sles-15-on-oracle-vm, nodes.os.release: sles-15, nodes.hypervisor: oracle-vm-server, nodes.hypervisor_version: {at_least: "3.4"}}
  # KVM and Xen are on the lists with SLES as the host; a guest does not see whose KVM it is (Proxmox VE, for example, shows itself as KVM).
  - {id: looked-up, nodes.os.release: [sles-15, sles-16], nodes.hypervisor: [kvm, xen, proxmox-ve, red-hat-virtualization, openshift-virtualization, xcp-ng], nodes.guest_listed: true}
  # The High Availability guide has rules for clusters on public cloud platforms; the support statement for SAP names these three.
  - {id: public-clouds, nodes.os.release: [sles-15, sles-16], nodes.cloud: [azure, aws, google-cloud]}
