document: wsfc-limitations

# For questions that mention neither a vSphere release nor a shared disk type.
clauses:
  - id: wsfc-limitations.in-short
    kind: statement
    says: >-
      The guides for Windows clusters with shared disks on vSphere 7.0 and 8.0 rule out Fault Tolerance (FT), NPIV, overcommitted memory,
      suspending a node and hot-adding hardware. The only shared disks that may be extended are virtual volumes, starting with 8.0 Update 2.
    section: "[list of what is not supported]"
    words: vSphere Fault Tolerance (FT)
    applies: {all: [{cluster.service: mscs}, {some: {nodes: {nodes.hypervisor: vmware}}}]}
    asked:
      - WSFC on vSphere limitations list
      - Are there VMware features I cannot use with Windows cluster VMs?
      - We are virtualizing a SQL FCI on ESXi, what do we give up?
      - "Which restrictions apply to MSCS guests with shared storage: FT, hot add, disk expansion?"
