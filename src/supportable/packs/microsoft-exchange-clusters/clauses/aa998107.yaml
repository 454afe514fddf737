document: aa998107

applies: {workload.product: exchange-server, workload.release: "2003", cluster.service: mscs}

clauses:
  - id: aa998107.no-failback
    kind: recommendation
    says: Cluster groups should not fail back automatically.
    section: recommended settings
    words: "[paraphrase: Prevent Failback is the recommended setting]"
    requires: {cluster.failback: false}
    asked:
      - Exchange cluster automatic failback setting
      - Should I set Prevent Failback on the Exchange group?
      - Outlook disconnects again when the rebooted node takes its group back, how to avoid that?
      - Is auto failback to the preferred owner best practice?
    examples:
      holds:
        - {workload: {product: exchange-server, release: "2003"}, cluster: {service: mscs, failback: false}}
      fails:
        - {workload: {product: exchange-server, release: "2003"}, cluster: {service: mscs, failback: true}}
      unknown:
        - {workload: {product: exchange-server, release: "2003"}, cluster: {service: mscs}}
      not-applicable:
        - {workload: {product: other, release: "2003"}, cluster: {service: mscs, failback: false}}
        - {workload: {product: exchange-server, release: "2000"}, cluster: {service: mscs, failback: false}}
        - {workload: {product: exchange-server, release: "2003"}, cluster: {service: veritas-cluster-server, failback: false}}

  - id: aa998107.four-nodes-one-passive
    kind: statement
    says: The recommended configuration is four nodes, three active and one passive, with the Enterprise Editions of Windows Server 2003 and Exchange 2003.
    section: opening
    words: "[paraphrase: four nodes, three active and one passive, are recommended]"
    stance: advice
    asked:
      - Best Exchange 2003 cluster layout
      - Is a 3+1 cluster the preferred design?
      - We are sizing a new Exchange 2003 cluster, how many active and standby servers?
      - Which N+1 topology and editions does Microsoft suggest?
