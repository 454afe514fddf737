# What clustered file servers serve.
context: {workload.product: [none, file-server, hyper-v, other]}

terms:
  namespace: "(dfs [n]|dfsn) [namespace] [root]"
  not-served: "(<witness>|quorum)"

topics:
  dfs-replication: {name: DFS Replication, phrases: ["(dfs-r|dfs replication)"], unless: [<not-served>], also: [replicate]}
  dfs-namespaces: {name: DFS Namespaces, phrases: ["(dfs-n|dfs namespace)"], when: {workload.product: file-server}, unless: [<not-served>]}
  dfs-namespace-root:
    name: the root of a DFS namespace
    phrases: ["(dfs|dfs-n) [namespace] root", "root of ~ dfs [namespace]"]
    when: {workload.product: file-server}
    unless: [<not-served>]
  domain-based-dfs-namespace:
    name: a domain-based DFS namespace as a clustered role
    phrases: ["domain [based] <namespace>"]
    unless: [<not-served>, "(target|behind|point|publish)"]
  stand-alone-dfs-namespace: {name: a stand-alone DFS namespace, phrases: ["stand-alone <namespace>"], unless: [<not-served>]}
  azure-file-sync: {name: Azure File Sync, phrases: [azure file sync], unless: [<not-served>]}
  nfs-shares:
    name: serving NFS shares
    phrases: ["nfs [(share|export)]"]
    when: {workload.product: file-server, nodes.hypervisor: {is_not: vmware}}
    unless: [<not-served>, datastore, on nfs]
    also: [export, serve]
  branchcache: {name: BranchCache, phrases: [branch-cache], when: {workload.product: file-server}}
  work-folders: {name: Work Folders, phrases: [work folder], when: {workload.product: file-server}}
  file-quotas:
    name: File Server Resource Manager quotas
    formerly: quotas of File Server Resource Manager
    phrases: ["(fsrm|file server resource manager) [quota]", quota]
    when: {workload.product: file-server}
    unless: [continuous, continuously]
  file-screens: {name: file screens, phrases: ["[fsrm] file screen"], when: {workload.product: file-server}}
  file-classification: {name: file classification, phrases: ["[fsrm] file classification"], when: {workload.product: file-server}}
  user-files:
    name: "home folders, redirected folders or roaming profiles"
    phrases:
      - "[user] home (folder|directory|drive)"
      - "(folder redirection|redirected folder|roaming [user] profile|offline files|documents folder)"
      - "(department|departmental|[end] user) [file] (share|data|file|document)"
      - "(information worker|office (document|file))"
    when: {workload.product: file-server}
    also: [user]
  application-data-shares:
    name: shares for application data
    phrases: [application data, active-active]
    when: {workload.topology: scale-out-file-server}
    also: ["(continuous|continuously) (available|availability)", "smb [3]", separate]

phrases:
  - {say: ["general [(purpose|use)] [file] share"], when: {workload.topology: scale-out-file-server}, uses: user-files}

implied:
  # If no virtual machines are mentioned with Storage Spaces Direct, its own nodes are meant.
  - when: {workload.topology: file-server-for-general-use, cluster.storage_spaces_direct: true, nodes.hypervisor: none, nodes.cloud: none}
    sets: {nodes.virtual: false}
    because: no virtual machines stated
