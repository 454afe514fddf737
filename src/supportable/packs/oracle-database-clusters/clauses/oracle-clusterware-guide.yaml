document: oracle-clusterware-guide

applies: {workload.product: oracle-database, workload.topology: real-application-clusters}

clauses:
  - id: oracle-clusterware-guide.switch
    kind: statement
    says: The RAC interconnect runs over a switch, not over a crossover cable (direct, back to back).
    section: Note
    words: Oracle does not support using crossover cables as Oracle Clusterware interconnects
    stance: required
    asked:
      - RAC interconnect crossover cable
      - Can I cable two Oracle RAC nodes directly to each other?
      - We have no spare switch ports for the private network, will a point-to-point link do?
      - Is a switchless heartbeat supported by Grid Infrastructure?

  - id: oracle-clusterware-guide.two-interfaces
    kind: statement
    says: Each RAC node has at least two network interfaces, one of them for the private interconnect.
    section: Hardware
    words: cluster member nodes require at least two network interface cards
    stance: required
    asked:
      - Oracle RAC minimum NICs
      - Can RAC run with a single network card?
      - Our servers have one adapter, may public and heartbeat traffic share it?
      - How many Ethernet ports does a Grid Infrastructure node need?

  - id: oracle-clusterware-guide.shared-storage
    kind: statement
    says: "RAC needs storage that every node can access: SAN, iSCSI, NFS or NAS."
    section: Hardware
    words: The cluster requires cluster-aware storage
    stance: required
    asked:
      - Oracle RAC shared disk requirement
      - Can I build RAC with only local disks?
      - We have no Fibre Channel array, will a NetApp filer or iSCSI target do for RAC?
      - Is shared-nothing possible with Real Application Clusters?

  - id: oracle-clusterware-guide.guests-share-storage
    kind: requirement
    says: Virtual machines that are RAC nodes share storage.
    section: Hardware
    words: The cluster requires cluster-aware storage
    applies: {every: {nodes: {nodes.hypervisor: {present: true}}}}
    requires: {cluster.shared_storage: {present: true}}
    caps: requirement-not-met
    failed: The RAC nodes share no storage.
    fix: Give them shared disks, or connect every node to iSCSI or a certified NFS filer.
    why: The guide requires it and gives no support level. The field applies only to virtual machines.
    asked:
      - Virtual RAC shared disks
      - Do Oracle RAC VMs need common storage?
      - Each of our RAC guests on VMware has only its own VMDKs, will that work?
      - Must virtualized Real Application Clusters nodes all see the same LUNs?
    examples:
      holds:
        - {workload: {product: oracle-database, topology: real-application-clusters}, cluster: {shared_storage: nfs}, nodes: [{hypervisor: oracle-linux-kvm}]}
      fails:
        - {workload: {product: oracle-database, topology: real-application-clusters}, cluster: {shared_storage: none}, nodes: [{hypervisor: oracle-linux-kvm}]}
      unknown:
        - {workload: {product: oracle-database, topology: real-application-clusters}, nodes: [{hypervisor: oracle-linux-kvm}]}
      not-applicable:
        - {workload: {product: oracle-database, topology: real-application-clusters}, cluster: {shared_storage: none}, nodes: [{hypervisor: oracle-linux-kvm}, {hypervisor: none}]}
        - {workload: {product: oracle-database, topology: none}, cluster: {shared_storage: none}, nodes: [{hypervisor: oracle-linux-kvm}]}
        - {workload: {product: postgresql, topology: real-application-clusters}, cluster: {shared_storage: none}, nodes: [{hypervisor: oracle-linux-kvm}]}
