document: scale-out-file-server

applies: {cluster.service: mscs, workload.product: file-server}

clauses:
  - id: scale-out-file-server.for-application-data
    kind: statement
    says: >-
      A Scale-Out File Server is for Hyper-V and SQL Server data. It does not work with NFS, BranchCache, Work Folders, DFS Replication, the
      root of a DFS namespace, quotas, file screens and classification, and is not recommended for home folders, redirected folders and
      roaming profiles.
    section: When to use Scale-Out File Server
    words: "[the column Scale-Out File Server of the table]"
    applies: {workload.topology: scale-out-file-server}
    asked:
      - SOFS for user shares
      - Can I put home drives or roaming profiles on a Scale-Out File Server?
      - FSRM quotas and DFSR do not work on our SOFS, is that by design?
      - Which workloads is SOFS meant for?
      - Can a scale-out share serve NFS, Work Folders or a DFS root?

  - id: scale-out-file-server.general-use
    kind: statement
    says: A clustered file server for general use is not recommended for Hyper-V and SQL Server data; a Scale-Out File Server is.
    section: When to use Scale-Out File Server
    words: "[the column General use File Server Cluster of the table]"
    applies: {workload.topology: file-server-for-general-use}
    stance: advice
    asked:
      - SOFS versus general use file server
      - Should SQL databases sit on a classic clustered file server?
      - We need SMB storage for VMs and MDF files, which cluster role do we pick?
      - Is an active-passive file cluster suitable for application data?

  - id: scale-out-file-server.features-for-general-use
    kind: statement
    says: A clustered file server for general use works with DFS Namespaces, DFS Replication (DFSR), FSRM quotas and screens, BranchCache, Work Folders, NFS, home folders, folder redirection and roaming profiles.
    section: When to use Scale-Out File Server
    words: "[the column General use File Server Cluster of the table]"
    applies: {workload.topology: {is_not: scale-out-file-server}}
    stance: allowed
    asked:
      - DFSR and FSRM on clustered file server
      - Can a general use file cluster serve NFS exports?
      - We need highly available home drives and redirected folders, which role fits?
      - Do Work Folders, BranchCache and file screening work on a traditional failover file server?

  - id: scale-out-file-server.general-use-on-a-pool
    kind: statement
    says: For a file server for general use, ReFS is recommended with Storage Spaces Direct.
    section: When to use Scale-Out File Server
    words: Recommended with Storage Spaces Direct
    applies: {workload.topology: file-server-for-general-use, cluster.storage_spaces_direct: true}
    yields_to:
      - clause: pool-volumes.no-general-file-server
        rule: later-document
        why: The 2026 page on volumes explicitly rules out such a server.
    stance: advice
    asked:
      - file system for general file server on S2D
      - Should I use ReFS for a clustered file server on Storage Spaces Direct?
      - Formatting S2D volumes for user shares, NTFS or ReFS?
      - What format does Microsoft suggest for general purpose shares on a hyperconverged pool?
