# The virtual machines that hosts of Hyper-V run.
parts:
  - of: hyper-v-limits.virtual-machines
    rules:
      - uses: hyper-v-vms-per-host
        requires: {uses.hyper-v-vms-per-host: {at_most: 1024}}
        caps: not-supported
        failed: Hyper-V runs at most 1,024 virtual machines on a host.
        fix: Spread them over more hosts.
      - {id: few, uses: hyper-v-vms, applies: {uses.hyper-v-vms: {at_most: 1024}}}
      - {id: spread, uses: hyper-v-vms, applies: {cluster.service: mscs, uses.hyper-v-vms: {above: 1024}}, provided: "no host runs more than 1,024"}
      - id: in-a-cluster
        uses: hyper-v-vms
        applies: {uses.hyper-v-vms: {above: 8000}}
        caps: not-supported
        failed: Hyper-V runs at most 1,024 virtual machines on a host and 8,000 in a cluster.
        fix: Spread them over more hosts or clusters.
      - id: too-few-hosts
        uses: hyper-v-vms
        applies:
          cluster.service: mscs
          any:
            - {uses.hyper-v-vms: {above: 2048}, count: {nodes: {at_most: 2}}}
            - {uses.hyper-v-vms: {above: 3072}, count: {nodes: {at_most: 3}}}
            - {uses.hyper-v-vms: {above: 4096}, count: {nodes: {at_most: 4}}}
            - {uses.hyper-v-vms: {above: 5120}, count: {nodes: {at_most: 5}}}
            - {uses.hyper-v-vms: {above: 6144}, count: {nodes: {at_most: 6}}}
            - {uses.hyper-v-vms: {above: 7168}, count: {nodes: {at_most: 7}}}
        caps: not-supported
        failed: Hyper-V runs at most 1,024 virtual machines on a host.
        fix: Spread them over more hosts.

  - of: hyper-v-limits.processors
    rules:
      - {uses: hyper-v-vcpus, provided: the guest's system supports as many}
      - id: of-generation-1
        uses: [hyper-v-vcpus, generation-1-vms]
        requires: {uses.hyper-v-vcpus: {at_most: 64}}
        caps: not-supported
        failed: A virtual machine of generation 1 has at most 64 processors.
        fix: Use generation 2.
      - id: of-the-release
        uses: hyper-v-vcpus
        requires:
          any:
            - {uses.hyper-v-vcpus: {at_most: 240}}
            - {uses.hyper-v-vcpus: {at_most: 1024}, every: {nodes: {nodes.os.release: {at_least: windows-server-2022}}}}
            - {uses.hyper-v-vcpus: {at_most: 2048}, every: {nodes: {nodes.os.release: {at_least: windows-server-2025}}}}
        caps: not-supported
        failed: A virtual machine has at most 240 processors on Windows Server 2016 and 2019, 1,024 on 2022 and 2,048 on 2025.
        fix: Give it fewer.

  - of: hyper-v-limits.disks
    rules:
      - {uses: vhdx}
      - {uses: vhdx-size-gb, requires: {uses.vhdx-size-gb: {at_most: 65536}}, caps: not-supported, failed: A VHDX holds at most 64 TB., fix: Use several VHDX files.}
      - {uses: vhd-size-gb, requires: {uses.vhd-size-gb: {at_most: 2040}}, caps: not-supported, failed: "A VHD holds at most 2,040 GB.", fix: Use a VHDX.}
      - {uses: vm-checkpoints, requires: {uses.vm-checkpoints: {at_most: 50}}, caps: not-supported, failed: A virtual machine has at most 50 checkpoints., fix: Keep fewer.}

  - of: hyper-v-features.of-virtual-machines
    rules:
      - {uses: hyper-v-dynamic-memory}
      - {uses: static-memory}
      - {uses: vm-snapshots}
      - {uses: differencing-disks}
      - {uses: pass-through-disks}
      - {uses: resizing-vhdx}
      - {uses: vm-vlans}
      - {uses: virtual-fibre-channel-adapters}
      - {uses: sr-iov}
      - {uses: generation-2-vms}
      - {uses: vm-secure-boot, unless_uses: generation-1-vms}

  - of: hyper-v-features.generation
    rules:
      - {uses: vm-generation-change, caps: not-supported, failed: The generation of a virtual machine cannot be changed., fix: Create a new machine of the other generation.}

  - of: hyper-v-requirements.hardware
    rules:
      - {uses: shielded-vms, unless_uses: generation-1-vms, provided: the hosts have UEFI and the virtual machines are of generation 2}

  - of: cluster-shared-volumes.no-pass-through
    rules:
      - {uses: csv-as-pass-through-disk, caps: not-supported, failed: A Cluster Shared Volume cannot be a pass-through disk., fix: "Use another disk of the cluster, or a VHDX."}

  - of: cluster-rolling-upgrade.configuration-version
    rules:
      - uses: vm-configuration-version
        applies: {uses.vm-configuration-version: {below: "8"}, some: {nodes: {nodes.os.release: {at_least: windows-server-2022}}}}
        caps: not-supported
        failed: Virtual machines of a configuration version before 8.0 do not run on Windows Server 2022 or later.
        fix: Raise their version on an older host first.

  - of: hyper-v-versions.of-hosts
    rules:
      - uses: vm-configuration-version
        applies: {uses.vm-configuration-version: {at_least: "5"}}
        requires:
          any:
            - {uses.vm-configuration-version: {at_most: "8.0"}}
            - {uses.vm-configuration-version: {at_most: "9.0"}, every: {nodes: {nodes.os.release: {at_least: windows-server-2019}}}}
            - {uses.vm-configuration-version: {at_most: "10.0"}, every: {nodes: {nodes.os.release: {at_least: windows-server-2022}}}}
            - {uses.vm-configuration-version: {at_most: "12.0"}, every: {nodes: {nodes.os.release: {at_least: windows-server-2025}}}}
        caps: not-supported
        failed: Windows Server 2016 runs virtual machines up to configuration version 8.0, 2019 up to 9.0, 2022 up to 10.0 and 2025 up to 12.0.
        fix: Upgrade the hosts, or create a new machine with the same disks.
      - uses: lowering-configuration-version
        caps: not-supported
        failed: The configuration version of a virtual machine cannot be lowered.
        fix: Create a new machine with the same disks.

  - of: hyper-v-devices.limitations
    rules:
      - {uses: discrete-device-assignment, applies: {cluster.service: none}}
      - id: no-live-migration
        uses: [discrete-device-assignment, hyper-v-live-migration]
        unless_uses: gpu-partitioning
        caps: not-supported
        failed: A virtual machine with an assigned device has no live migration.
        fix: Shut it down to move it, or use GPU partitioning of Windows Server 2025.
      - id: no-dynamic-memory
        uses: [discrete-device-assignment, hyper-v-dynamic-memory]
        caps: not-supported
        failed: A virtual machine with an assigned device has no dynamic memory.
        fix: Give it static memory.
      - uses: highly-available-vm-with-device
        applies: {cluster.service: mscs, some: {nodes: {nodes.os.release: {at_most: windows-server-2022}}}}
        caps: not-supported
        failed: A virtual machine with an assigned device cannot be made highly available.
        fix: Leave it outside the cluster's roles, or use Windows Server 2025.

  - of: hyper-v-gpus.partitions
    rules:
      - uses: gpu-partitioning
        applies: {some: {nodes: {nodes.os.release: {at_least: windows-server-2025}}}}
        provided: the GPUs are listed for it and alike
      - id: release
        uses: gpu-partitioning
        applies: {cluster.service: mscs, some: {nodes: {nodes.os.release: {at_most: windows-server-2022}}}}
        caps: not-supported
        failed: GPU partitioning in a cluster needs Windows Server 2025.
        fix: Upgrade the hosts.
      - id: edition
        uses: gpu-partitioning
        applies: {cluster.service: mscs, some: {nodes: {nodes.os.edition: standard}}}
        caps: not-supported
        failed: GPU partitioning in a cluster needs the Datacenter edition.
        fix: Convert the hosts to it.
      - id: same-gpus
        uses: [gpu-partitioning, different-gpus]
        applies: {cluster.service: mscs}
        caps: not-supported
        failed: GPU partitioning needs the same GPUs in all nodes.
        fix: Use one make and model.

  - of: windows-guests-on-hyper-v.clients
    rules:
      - {uses: windows-10-guests}
      - {uses: windows-11-guests, provided: the virtual machine is of generation 2}
      - id: windows-11-hosts
        uses: windows-11-guests
        applies: {some: {nodes: {nodes.os.release: {at_most: windows-server-2016}}}}
        caps: not-supported
        failed: Windows 11 needs a host of Windows Server 2019 or later.
        fix: Upgrade the hosts first.
      - id: windows-11-generation
        uses: [windows-11-guests, generation-1-vms]
        caps: not-supported
        failed: Windows 11 needs a virtual machine of generation 2.
        fix: Create one of generation 2.
      - {uses: old-windows-client-guests, caps: not-as-asked, failed: This Windows is not among the supported guests of Hyper-V., fix: Upgrade the guest.}

  - of: virtual-domain-controllers.as-guests
    rules:
      - {uses: virtual-domain-controllers}

  - of: nested-virtualization.not-for-clusters
    rules:
      - uses: nested-virtualisation
        requires: {cluster.service: none}
        caps: not-as-asked
        failed: Nested virtualization is not suitable for a failover cluster.
        fix: Use physical hosts for production.

  - of: nested-virtualization.no-other-hypervisor
    rules:
      - uses: other-hypervisor-in-hyper-v
        caps: not-supported
        failed: Another maker's hypervisor runs inside a virtual machine of Hyper-V.
        fix: Run it on a physical machine.
