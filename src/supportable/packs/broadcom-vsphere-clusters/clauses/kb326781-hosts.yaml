document: KB326781

applies: {all: [{cluster.service: [pacemaker, red-hat-cluster-suite]}, {some: {nodes: {nodes.hypervisor: vmware}}}]}

clauses:
  - id: kb326781.eight-hosts
    kind: requirement
    says: vSAN multi-writer disks are shared among at most eight hosts.
    section: Actions or Features; Limitations and Requirements
    words: The eight hosts limit applies to multi-writer mode shared virtual disks
    level_words: Supported for Red Hat Clustering/SUSE Linux Enterprise HA and limited to 8
    applies: {cluster.shared_storage: vsan, cluster.nodes_share_host: false}
    requires: {count: {nodes: {at_most: 8}}}
    caps: not-supported
    failed: More than eight hosts share vSAN multi-writer disks.
    fix: Use at most eight nodes.
    why: Eight hosts is the product limit in this mode.
    asked:
      - vSAN multi-writer host limit
      - Can more than 8 ESXi hosts open the same multi-writer VMDK on vSAN?
      - Growing our Linux cluster to ten VMs on separate hosts, can all attach the vSAN disk?
      - How many ESXi servers may access a shared vSAN disk simultaneously?
    examples:
      holds:
        - {cluster: {service: red-hat-cluster-suite, shared_storage: vsan, nodes_share_host: false}, nodes: [{hypervisor: vmware}]}
        - {cluster: {service: pacemaker, shared_storage: vsan, nodes_share_host: false}, nodes: [{hypervisor: vmware}, {hypervisor: vmware}, {hypervisor: vmware}, {hypervisor: vmware}, {hypervisor: vmware}, {hypervisor: vmware}, {hypervisor: vmware}, {hypervisor: vmware}]}
        - {cluster: {service: pacemaker, shared_storage: vsan, nodes_share_host: false}, nodes: [{hypervisor: vmware}, {hypervisor: vmware}, {hypervisor: vmware}, {hypervisor: vmware}, {hypervisor: vmware}, {hypervisor: vmware}, {hypervisor: hyper-v}, {hypervisor: vmware}]}
      fails:
        - {cluster: {service: pacemaker, shared_storage: vsan, nodes_share_host: false}, nodes: [{hypervisor: vmware}, {hypervisor: vmware}, {hypervisor: vmware}, {hypervisor: vmware}, {hypervisor: vmware}, {hypervisor: vmware}, {hypervisor: vmware}, {hypervisor: vmware}, {hypervisor: vmware}]}
      unknown:
        - {cluster: {service: pacemaker, shared_storage: vsan}, nodes: [{hypervisor: vmware}, {hypervisor: vmware}]}
      not-applicable:
        - {cluster: {service: serviceguard, shared_storage: vsan, nodes_share_host: false}, nodes: [{hypervisor: vmware}, {hypervisor: vmware}, {hypervisor: vmware}, {hypervisor: vmware}, {hypervisor: vmware}, {hypervisor: vmware}, {hypervisor: vmware}, {hypervisor: vmware}]}
        - {cluster: {service: pacemaker, shared_storage: vsan, nodes_share_host: false}, nodes: [{hypervisor: kvm}, {hypervisor: kvm}, {hypervisor: kvm}, {hypervisor: kvm}, {hypervisor: kvm}, {hypervisor: kvm}, {hypervisor: kvm}, {hypervisor: kvm}]}
        - {cluster: {service: pacemaker, shared_storage: vmdk-multi-writer, nodes_share_host: false}, nodes: [{hypervisor: vmware}, {hypervisor: vmware}, {hypervisor: vmware}, {hypervisor: vmware}, {hypervisor: vmware}, {hypervisor: vmware}, {hypervisor: hyper-v}, {hypervisor: vmware}]}
