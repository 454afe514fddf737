document: pool-volumes

clauses:
  - id: pool-volumes.no-general-file-server
    kind: requirement
    says: On physical nodes, Storage Spaces Direct does not host a file server for general use.
    section: opening
    words: Storage Spaces Direct does not support a file server for general use
    applies: {all: [{workload.product: file-server, cluster.storage_spaces_direct: true}, {some: {nodes: {nodes.virtual: false}}}]}
    requires: {workload.topology: {is_not: file-server-for-general-use}}
    caps: not-supported
    why: The page uses these words, and says to run such servers in virtual machines.
    failed: A file server for general use runs directly on Storage Spaces Direct.
    fix: Run it in virtual machines.
    asked:
      - user file shares directly on S2D
      - Can I run the general purpose file server role on Storage Spaces Direct hosts?
      - We want department shares on our bare metal hyperconverged nodes, or must they go in a VM?
      - Is S2D supported as a NAS for home drives?
    examples:
      holds:
        - {workload: {product: file-server, topology: scale-out-file-server}, cluster: {storage_spaces_direct: true}, nodes: [{virtual: false}]}
      fails:
        - {workload: {product: file-server, topology: file-server-for-general-use}, cluster: {storage_spaces_direct: true}, nodes: [{virtual: false}, {virtual: true}]}
      unknown:
        - {workload: {product: file-server}, cluster: {storage_spaces_direct: true}, nodes: [{virtual: false}]}
      not-applicable:
        - {workload: {product: file-server, topology: file-server-for-general-use}, cluster: {storage_spaces_direct: true}, nodes: [{virtual: true}]}
        - {workload: {product: file-server, topology: file-server-for-general-use}, cluster: {storage_spaces_direct: false}, nodes: [{virtual: false}]}
        - {workload: {product: hyper-v}, cluster: {storage_spaces_direct: true}, nodes: [{virtual: false}]}
