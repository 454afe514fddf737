# Clustered VMDKs and virtual volumes are from the related pages wsfc-clustered-vmdk (7.0) and wsfc-vvol (8.0, Windows Server 2012 and
# later; the 6.7 guide also has them). The vSAN row is from wsfc-vsan, and the in-guest iSCSI row from mscs-setup-6.
matrix: wsfc-shared-storage.options
document: wsfc-shared-storage
section: Differences between Physical compatibility RDMs and Virtual compatibility RDMs
words: Supported for CIB configuration only
unlisted: unknown
unlisted_why: >-
  The copy ends before the table of storage types; types that are not mentioned in its text or on related pages remain undetermined.
columns: [cluster.shared_storage, cluster.nodes_share_host, nodes.os.release, nodes.hypervisor_version]
rows:
  - {id: physical-rdm, cluster.shared_storage: rdm-physical}
  - {id: virtual-rdm-across-hosts, cluster.shared_storage: rdm-virtual, cluster.nodes_share_host: false, listed: false}
  - {id: virtual-rdm-on-one-host, cluster.shared_storage: rdm-virtual, cluster.nodes_share_host: true}
  - {id: clustered-vmdk, cluster.shared_storage: vmdk-clustered, nodes.hypervisor_version: {at_least: "7.0"}}
  - {id: clustered-vmdk-before-7.0, cluster.shared_storage: vmdk-clustered, nodes.hypervisor_version: {below: "7.0"}, listed: false}
  - {id: vsan, cluster.shared_storage: vsan, nodes.hypervisor_version: {at_least: "6.7.3"}}
  - {id: virtual-volume, cluster.shared_storage: vvol, nodes.os.release: {at_least: windows-server-2012}, nodes.hypervisor_version: {at_least: "6.7"}}
  - {id: in-guest-iscsi, cluster.shared_storage: in-guest-iscsi, nodes.hypervisor_version: {below: "7.0"}}
