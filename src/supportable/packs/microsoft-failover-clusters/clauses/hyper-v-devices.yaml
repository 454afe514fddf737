document: hyper-v-devices

applies: {all: [{workload.product: hyper-v}, {some: {nodes: {nodes.os.release: {at_least: windows-server-2016}}}}]}

clauses:
  - id: hyper-v-devices.limitations
    kind: statement
    says: A GPU or NVMe drive may be passed through (DDA); the virtual machine then does not support live migration, saved state or dynamic memory, and cannot be a highly available cluster role.
    section: VM limitations
    words: some features of a VM are restricted while a device is attached
    level_words: The following features are not available
    asked:
      - DDA limitations
      - Can a Hyper-V VM with GPU passthrough be live migrated?
      - We assigned an NVIDIA card to a guest, can it still fail over in the cluster?
      - Do dynamic memory and save/restore work with Discrete Device Assignment of PCIe devices?
