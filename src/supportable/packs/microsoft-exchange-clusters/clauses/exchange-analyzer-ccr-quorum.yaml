document: exchange-analyzer-ccr-quorum

applies:
  all:
    - {workload.product: exchange-server, workload.release: "2007", workload.topology: cluster-continuous-replication, cluster.service: mscs}
    - {some: {nodes: {nodes.os.release: windows-server-2008}}}

clauses:
  - id: exchange-analyzer.ccr-quorum
    kind: recommendation
    says: For cluster continuous replication on Windows Server 2008 the recommended quorum is node and file share majority; a shared disk quorum triggers a warning in Microsoft's analyzer tool.
    section: opening
    words: the recommended quorum is called a Node and File Share Majority
    requires: {cluster.quorum: node-and-file-share-majority}
    asked:
      - Best quorum model for CCR
      - Should CCR on Windows 2008 use an FSW?
      - ExBPA warns about a shared disk quorum on our CCR cluster, why?
      - Is a quorum LUN a bad idea for Exchange 2007 continuous replication?
    examples:
      holds:
        - {workload: {product: exchange-server, release: "2007", topology: cluster-continuous-replication}, cluster: {service: mscs, quorum: node-and-file-share-majority}, nodes: [{os: {release: windows-server-2008}}]}
        - {workload: {product: exchange-server, release: "2007", topology: cluster-continuous-replication}, cluster: {service: mscs, quorum: node-and-file-share-majority}, nodes: [{os: {release: windows-server-2008}}, {os: {release: windows-server-2003-r2}}]}
      fails:
        - {workload: {product: exchange-server, release: "2007", topology: cluster-continuous-replication}, cluster: {service: mscs, quorum: node-and-disk-majority}, nodes: [{os: {release: windows-server-2008}}]}
      unknown:
        - {workload: {product: exchange-server, release: "2007", topology: cluster-continuous-replication}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008}}]}
      not-applicable:
        - {workload: {product: other, release: "2007", topology: cluster-continuous-replication}, cluster: {service: mscs, quorum: node-and-file-share-majority}, nodes: [{os: {release: windows-server-2008}}]}
        - {workload: {product: exchange-server, release: "2003", topology: cluster-continuous-replication}, cluster: {service: mscs, quorum: node-and-file-share-majority}, nodes: [{os: {release: windows-server-2008}}]}
        - {workload: {product: exchange-server, release: "2007", topology: single-copy-cluster}, cluster: {service: mscs, quorum: node-and-file-share-majority}, nodes: [{os: {release: windows-server-2008}}]}
        - {workload: {product: exchange-server, release: "2007", topology: cluster-continuous-replication}, cluster: {service: veritas-cluster-server, quorum: node-and-file-share-majority}, nodes: [{os: {release: windows-server-2008}}]}
        - {workload: {product: exchange-server, release: "2007", topology: cluster-continuous-replication}, cluster: {service: mscs, quorum: node-and-file-share-majority}, nodes: [{os: {release: windows-server-2003-r2}}]}
