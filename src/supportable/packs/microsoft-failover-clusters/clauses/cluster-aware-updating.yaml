document: cluster-aware-updating

applies: {all: [{cluster.service: mscs}, {not: {workload.product: exchange-server}}, {some: {nodes: {nodes.os.release: {at_least: windows-server-2016}}}}]}

clauses:
  - id: cluster-aware-updating.one-domain
    kind: statement
    says: Cluster-Aware Updating (CAU) patches nodes in one Active Directory domain, from WSUS, Windows Update or Microsoft Update.
    section: Verify the cluster configuration
    words: All cluster nodes must be in the same Active Directory domain
    asked:
      - CAU requirements and update sources
      - Does Cluster-Aware Updating work on a workgroup cluster?
      - Our nodes are in different domains and Invoke-CauRun fails, is that expected?
      - Can automated cluster patching pull from WSUS?

  - id: cluster-aware-updating.no-other-updates
    kind: statement
    says: With Cluster-Aware Updating (CAU), nothing else should install updates on the nodes automatically, neither WSUS, Group Policy nor Configuration Manager.
    section: Recommendations for applying Microsoft updates
    words: Do not configure an update system such as Windows Server Update Services
    level_words: We recommend that you follow these guidelines
    stance: advice
    asked:
      - CAU together with SCCM
      - Should automatic Windows Update stay enabled when using Cluster-Aware Updating?
      - A GPO patched and rebooted our nodes outside the CAU run, should we turn it off?
      - Can MECM or WSUS auto-install patches on CAU-managed clusters?
