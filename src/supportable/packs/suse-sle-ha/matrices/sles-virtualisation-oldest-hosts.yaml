# The oldest releases of the hypervisors for which sles-15-virtualisation.hosts gives the newest.
matrix: sles-15-virtualisation.oldest-hosts
document: sles-15-virtualisation
section: Supported host environments (hypervisors)
words: The following third-party host environments are supported
unlisted: unknown
unlisted_why: The lists begin with a later release of this hypervisor, and point to SUSE's YES certification database for the rest; look up the combination there.
columns: [nodes.os.release, nodes.hypervisor, nodes.hypervisor_version, nodes.cloud]
rows:
  - {id: sles-15-on-vmware, nodes.os.release: sles-15, nodes.hypervisor: vmware, nodes.hypervisor_version: {at_least: "6.5"}}
  - {id: sles-16-on-vmware, nodes.os.release: sles-16, nodes.hypervisor: vmware, nodes.hypervisor_version: {at_least: "6.7"}}
  - {id: on-oracle-kvm, nodes.hypervisor: oracle-linux-kvm, nodes.hypervisor_version: {at_least: "7"}}
  - {id: public-clouds, nodes.cloud: [azure, aws, google-cloud]}
  - {id: beside-them, nodes.hypervisor: [none, hyper-v, nutanix-ahv, kvm]}
