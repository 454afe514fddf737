document: KB947021

applies: {cluster.service: mscs}

clauses:
  - id: kb947021.no-mount-point-across
    kind: duty
    party: customer
    modality: must-not
    act: mount-across-clustered-and-local-disks
    says: must not create mount points between clustered and non-clustered disks, or on the witness disk
    section: opening
    words: "[paraphrase: no mount points between clustered and non-clustered disks]"
    asked:
      - Mount point restrictions in a Windows cluster
      - Can I mount a shared LUN in a folder on local C:?
      - We want to use the quorum drive as root for mount points, is that allowed?
      - May a local disk be mounted under a clustered volume?
      - Where must I avoid creating mounted folders on cluster disks?

  - id: kb947021.mount-points
    kind: statement
    says: A cluster disk may be mounted in a folder on another cluster disk (volume mount points).
    section: More information
    words: When you create a volume mount point on a Windows Server failover
    applies: {all: [{cluster.mounted_volumes: true, workload.product: [file-server, other]}, {some: {nodes: {nodes.os.release: {at_least: windows-server-2008}}}}]}
    stance: allowed
    asked:
      - Volume mount points on cluster disks
      - Are mount points supported in a Windows failover cluster?
      - We are running out of drive letters, can we mount LUNs as folders?
      - Can one shared volume be attached under an NTFS directory of another?
