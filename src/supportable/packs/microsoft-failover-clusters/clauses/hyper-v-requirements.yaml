document: hyper-v-requirements

applies: {all: [{workload.product: hyper-v}, {some: {nodes: {nodes.os.release: {at_least: windows-server-2016}}}}]}

clauses:
  - id: hyper-v-requirements.hardware
    kind: statement
    says: Hyper-V needs a 64-bit processor with SLAT, and hardware virtualization and DEP enabled; shielded virtual machines need UEFI and generation 2.
    section: General requirements; Shielded virtual machines
    words: A 64-bit processor with second-level address translation (SLAT)
    stance: required
    asked:
      - Hyper-V CPU requirements
      - Can I run Hyper-V without second level address translation (EPT)?
      - The role will not install on an old server, must VT-x and the NX bit be enabled in BIOS?
      - Can a Gen1 guest be a shielded VM?
