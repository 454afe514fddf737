document: wsfc-across-hosts

# For questions that mention shared disks without a type.
clauses:
  - id: wsfc-across-hosts.five-nodes
    kind: statement
    says: On vSphere 6 to 8, at most five nodes share disks, regardless of the disk type.
    section: note below the figure
    words: systems support up to five nodes (virtual machines)
    applies: {all: [{cluster.service: mscs}, {count: {nodes: {at_least: 6}}}, {some: {nodes: {nodes.hypervisor: vmware, nodes.hypervisor_version: {at_least: "6.0", below: "9.0"}}}}]}
    why: For vSphere 6.x, the limit is in Table 1 of KB 2147661.
    stance: required
    asked:
      - maximum WSFC nodes on VMware
      - Do vVols or clustered VMDKs allow more nodes than RDMs?
      - We plan an eight-node SQL FCI across ESXi hosts, will that be supported?
      - How many VMs can a cluster across boxes (CAB) have?
