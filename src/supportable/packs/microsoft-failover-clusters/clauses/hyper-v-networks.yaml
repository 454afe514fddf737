document: hyper-v-networks

applies: {all: [{cluster.service: mscs}, {not: {workload.product: exchange-server}}, {some: {nodes: {nodes.os.release: {at_least: windows-server-2016}}}}]}

clauses:
  - id: hyper-v-networks.adapters
    kind: statement
    says: A cluster recognises one address per subnet on each node, and NIC Teaming (LBFO) does not work with RDMA.
    section: Storage traffic; How to isolate the network traffic
    words: Failover Clustering recognizes only one IP address per subnet
    asked:
      - multiple cluster NICs on same subnet
      - Does RDMA work over an LBFO team?
      - Failover Cluster Manager shows only one of my two adapters in that network, why?
      - Can I use SMB Direct with classic NIC teaming on Hyper-V hosts?

  - id: hyper-v-networks.traffic
    kind: statement
    says: A Hyper-V cluster may use converged networking, and live migration within it, to another cluster or to a stand-alone host.
    section: opening; Live migration traffic
    words: Windows Server supports the concept of converged networking
    applies: {workload.product: hyper-v}
    stance: allowed
    asked:
      - converged network for Hyper-V cluster
      - Can I live migrate VMs between two Hyper-V clusters?
      - We have only two 10G ports, may management, CSV and VM traffic share them?
      - Can a running guest be moved from the cluster to a non-clustered server?
