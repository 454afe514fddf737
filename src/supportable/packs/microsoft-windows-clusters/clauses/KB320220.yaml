document: KB320220

applies: {all: [{workload.product: exchange-server, workload.release: "2003"}, {some: {nodes: {nodes.virtual: true}}}]}

clauses:
  - id: kb320220.not-clustered
    kind: requirement
    says: A virtual Exchange 2003 server is not part of a Windows cluster.
    section: Support policy for Exchange Server 2003
    words: configured as a stand-alone server, not as part of a Windows cluster
    level_words: Microsoft supports Exchange Server 2003 running on hardware virtualization software
    requires: {cluster.service: {is_not: mscs}}
    caps: not-supported
    failed: A virtual machine with Exchange 2003 is part of a Windows cluster.
    fix: Run Exchange 2003 in a stand-alone virtual machine, or cluster physical servers.
    why: The article supports Exchange 2003 in a virtual machine only if all its conditions are met, of which this is one.
    asked:
      - Virtualized Exchange 2003 cluster support
      - Can I cluster Exchange 2003 inside VMs?
      - We want to P2V both nodes of our Exchange 2003 cluster, is that supported?
      - Is MSCS guest clustering allowed for E2K3?
    examples:
      holds:
        - {workload: {product: exchange-server, release: "2003"}, cluster: {service: none}, nodes: [{virtual: true}]}
        - {workload: {product: exchange-server, release: "2003"}, cluster: {service: none}, nodes: [{virtual: true}, {virtual: false}]}
      fails:
        - {workload: {product: exchange-server, release: "2003"}, cluster: {service: mscs}, nodes: [{virtual: true}]}
      unknown:
        - {workload: {release: "2003"}, cluster: {service: none}, nodes: [{virtual: true}]}
      not-applicable:
        - {workload: {product: exchange-server, release: "2007"}, cluster: {service: none}, nodes: [{virtual: true}]}
        - {workload: {product: exchange-server, release: "2003"}, cluster: {service: none}, nodes: [{virtual: false}]}

  - id: kb320220.service-pack-2
    kind: requirement
    says: A virtual Exchange 2003 server has SP2.
    section: Support policy for Exchange Server 2003
    words: Exchange Server 2003 Service Pack 2 (SP2) or a later version
    level_words: Microsoft supports Exchange Server 2003 running on hardware virtualization software
    requires: {workload.service_pack: {at_least: 2}}
    caps: not-supported
    failed: Exchange 2003 in a virtual machine runs without Service Pack 2.
    fix: Install Exchange 2003 Service Pack 2.
    why: The article supports Exchange 2003 in a virtual machine only if all its conditions are met, of which this is one.
    asked:
      - Service pack for Exchange 2003 in a VM
      - Can I virtualize Exchange 2003 SP1?
      - We are about to P2V an unpatched 2003 mail server, must we update first?
      - What minimum patch level does an E2K3 guest need?
    examples:
      holds:
        - {workload: {product: exchange-server, release: "2003", service_pack: 2}, nodes: [{virtual: true}]}
        - {workload: {product: exchange-server, release: "2003", service_pack: 3}, nodes: [{virtual: true}]}
        - {workload: {product: exchange-server, release: "2003", service_pack: 2}, nodes: [{virtual: true}, {virtual: false}]}
      fails:
        - {workload: {product: exchange-server, release: "2003", service_pack: 1}, nodes: [{virtual: true}]}
      unknown:
        - {workload: {release: "2003", service_pack: 2}, nodes: [{virtual: true}]}
      not-applicable:
        - {workload: {product: exchange-server, release: "2007", service_pack: 2}, nodes: [{virtual: true}]}
        - {workload: {product: exchange-server, release: "2003", service_pack: 2}, nodes: [{virtual: false}]}

  - id: kb320220.other-conditions
    kind: requirement
    says: A virtual Exchange 2003 server runs on Microsoft's Virtual Server 2005 R2 or a later product, with its additions and SCSI driver and without undo disks.
    section: Support policy for Exchange Server 2003
    words: Virtual Server 2005 R2 or a later version
    level_words: Microsoft supports Exchange Server 2003 running on hardware virtualization software
    requires: {every: {nodes: {any: [{nodes.virtual: false}, {nodes.hypervisor: [hyper-v, other]}]}}}
    caps: not-supported
    failed: "Exchange 2003 runs on a third-party hypervisor[: {nodes.hypervisor}]."
    fix: Run it on a physical server, or on Virtual Server 2005 R2 or later.
    why: The article supports Exchange 2003 in a virtual machine only if all its conditions are met. Virtual Server has no value of its own and counts as `other`; Hyper-V is treated as a later version. Drivers and undo disks are not evaluated.
    asked:
      - Exchange 2003 on Virtual Server 2005 requirements
      - Can undo disks be enabled on an Exchange 2003 VM?
      - We are setting up a 2003 mail guest, are VM Additions and the SCSI driver needed?
      - Which virtualization host is required for E2K3?
    examples:
      holds:
        - {workload: {product: exchange-server, release: "2003"}, nodes: [{virtual: true, hypervisor: other}, {virtual: true, hypervisor: hyper-v}, {virtual: false, hypervisor: none}]}
      fails:
        - {workload: {product: exchange-server, release: "2003"}, nodes: [{virtual: true, hypervisor: other}, {virtual: true, hypervisor: vmware}]}
      unknown:
        - {workload: {product: exchange-server, release: "2003"}, nodes: [{virtual: true}]}
      not-applicable:
        - {workload: {product: exchange-server, release: "2007"}, nodes: [{virtual: true, hypervisor: vmware}]}
        - {workload: {product: exchange-server, release: "2003"}, nodes: [{virtual: false}]}
        - {workload: {product: other, release: "2003"}, nodes: [{virtual: true, hypervisor: vmware}]}
