document: hyper-v-features

applies: {all: [{workload.product: hyper-v}, {some: {nodes: {nodes.os.release: {at_least: windows-server-2016}}}}]}

clauses:
  - id: hyper-v-features.migration
    kind: statement
    says: Hyper-V moves running virtual machines (live migration, storage migration) within a cluster or between standalone hosts.
    section: Migration and replication
    words: between hosts in the same cluster or between standalone hosts
    stance: allowed
    asked:
      - Shared nothing live migration
      - Can I live migrate Hyper-V VMs without a cluster?
      - I need to move a VM's disks to new storage while it is online, possible?
      - Does Hyper-V have an equivalent of vMotion, such as Move-VM?

  - id: hyper-v-features.of-virtual-machines
    kind: statement
    says: Hyper-V virtual machines may have dynamic memory, production checkpoints, differencing and pass-through disks, online VHDX resizing, VLANs, virtual Fibre Channel and SR-IOV, and in generation 2 Secure Boot and a virtual TPM; their applications may allow less.
    section: Memory; Security; Storage; Network; Checkpoints
    words: "[the features of virtual machines]"
    stance: allowed
    asked:
      - Hyper-V VM feature list
      - Can I expand a VHDX while the VM is running?
      - Our guest needs vTPM and Secure Boot, does Hyper-V offer those on Gen2?
      - Does Hyper-V support snapshots, passthrough disks and dynamic RAM?
      - Can Hyper-V guests use vHBAs, SR-IOV or VLAN tagging?

  - id: hyper-v-features.generation
    kind: statement
    says: A virtual machine cannot be converted between generation 1 and generation 2.
    section: Virtual machine generations
    words: You can't change a virtual machine's generation after creation
    stance: not-allowed
    asked:
      - convert Gen1 to Gen2 VM
      - Can I change the generation of an existing Hyper-V VM?
      - I picked the wrong generation and now need UEFI, must I recreate the guest?
      - Is there a way to switch a Gen 2 machine back to BIOS Gen 1?
