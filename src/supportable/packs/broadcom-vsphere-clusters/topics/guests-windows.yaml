# Windows clusters in virtual machines of vSphere.
parts:
  - of: kb313472.different-hosts
    rules:
      - uses: production-on-one-host
        caps: not-listed
        failed: VMware advises against all nodes on one host, and rules it out for production.
        fix: Keep the nodes on different hosts.
  - of: kb313230.different-hosts
    rules:
      - uses: production-on-one-host
        caps: not-listed
        failed: VMware advises against all nodes on one host, and rules it out for production.
        fix: Keep the nodes on different hosts.

  - of: kb313472.physical-nodes
    rules:
      - {uses: physical-and-virtual-nodes}
  - of: wsfc-vvol.no-physical-nodes
    rules:
      - {uses: physical-and-virtual-nodes, caps: not-supported, failed: Physical and virtual nodes share virtual volumes., fix: Use raw device mappings in physical mode.}
  - of: wsfc-vvol.features
    rules:
      - {uses: thin-provisioning}
      - {uses: thick-provisioning}
      - {uses: vsphere-ha}

  - of: wsfc-shared-storage.options
    rules:
      - {uses: raw-device-mappings, provided: the raw device mappings are in physical mode}
      - {uses: vsphere-shared-disks}
  - of: wsfc-across-hosts.five-nodes
    rules:
      - {uses: vsphere-shared-disks, caps: not-listed, failed: More than five nodes share disks., fix: "Take nodes out until five are left, or do without shared disks."}
  - of: wsfc-across-hosts.protocols
    rules:
      - uses: vmdk-datastore-on-ip-or-fcoe
        caps: not-supported
        failed: Clustered VMDKs need a datastore on Fibre Channel, or from vSphere 8.0 Update 3 on NVMe over TCP.
        fix: On iSCSI or FCoE use virtual volumes, or raw device mappings in physical mode.
      - uses: nvme-over-tcp
        applies: {cluster.shared_storage: vmdk-clustered, some: {nodes: {nodes.hypervisor_version: {at_least: "8"}, nodes.os.release: {at_least: windows-server-2022}}}}
        provided: it is vSphere 8.0 Update 3 or later

  - of: wsfc-limitations.no-fault-tolerance
    rules:
      - {uses: fault-tolerance, caps: not-supported, failed: A node is protected by vSphere Fault Tolerance., fix: Switch it off for the nodes of the cluster.}
  - of: wsfc-limitations.no-hot-add
    rules:
      - {uses: hot-adding-hardware, caps: not-supported, failed: Hardware is added to a running node., fix: Move the roles away and shut the node down first.}
  - of: wsfc-limitations.no-suspend
    rules:
      - {uses: suspending-nodes, caps: not-supported, failed: A node is suspended., fix: Shut it down instead.}
  - of: wsfc-limitations.no-npiv-or-overcommitment
    rules:
      - {uses: npiv, caps: not-supported, failed: NPIV is ruled out under a Windows cluster., fix: Do without NPIV.}
      - {uses: overcommitted-memory, caps: not-supported, failed: Overcommitted memory is ruled out under a Windows cluster., fix: Reserve the memory of the nodes.}
  - of: wsfc-limitations.in-short
    rules:
      - {uses: reserved-memory}
      - uses: growing-shared-disks-online
        applies: {cluster.shared_storage: vvol, some: {nodes: {nodes.hypervisor_version: {at_least: "8", below: "9"}}}}
        provided: it is vSphere 8.0 Update 2 or later
  - of: wsfc-limitations.one-version-of-esxi
    rules:
      - {uses: different-esxi-versions, caps: not-supported, failed: The hosts of the nodes run different versions of ESXi., fix: Bring them to one version.}
      - {uses: same-esxi-version}
  - of: wsfc-limitations.growing-a-shared-disk
    rules:
      - uses: growing-shared-disks-online
        applies: {not: {cluster.shared_storage: vvol, some: {nodes: {nodes.hypervisor_version: ["8", "8.0"]}}}}
        caps: not-supported
        failed: A shared disk is grown while the nodes run.
        fix: Shut the nodes down first, or use virtual volumes on vSphere 8.0 Update 2 or later.

  - of: wsfc-vmotion.across-hosts
    rules:
      - uses: vmotion-network-gbit
        requires: {uses.vmotion-network-gbit: {at_least: 10}}
        caps: not-supported
        failed: Nodes are moved by vMotion over less than 10 Gbit/s.
        fix: Give vMotion a network of 10 Gbit/s.

  - of: wsfc-clustered-vmdk-limits.no-snapshots
    rules:
      - {uses: storage-migration, caps: not-supported, failed: Clustered VMDKs are moved while their nodes run., fix: Shut the nodes down to move their disks.}
      - {uses: cloning-nodes, caps: not-supported, failed: Nodes with clustered VMDKs are cloned., fix: Install new nodes anew.}
  - of: wsfc-clustered-vmdk-limits.datastores
    rules:
      - {uses: vmfs-version, requires: {uses.vmfs-version: {at_least: 6}}, caps: not-supported, failed: "Clustered VMDKs lie on VMFS {uses.vmfs-version}.", fix: Use VMFS 6.}
      - {uses: spanned-datastore, caps: not-supported, failed: Clustered VMDKs lie on a spanned datastore., fix: Use a datastore on one LUN.}
      - {uses: native-4k-datastore, caps: not-supported, failed: Clustered VMDKs lie on 4K sectors., fix: Use a LUN with sectors of 512 bytes.}
