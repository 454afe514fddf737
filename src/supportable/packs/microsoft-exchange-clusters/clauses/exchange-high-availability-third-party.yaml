document: exchange-high-availability

applies: {workload.product: exchange-server, workload.release: {at_least: "2013"}, cluster.service: mscs, replication.mechanism: third-party-api}

clauses:
  - id: exchange-high-availability.no-validation-for-third-party-replication
    kind: requirement
    says: A solution that uses the third-party replication API meets the Windows hardware requirements. Validation is not a condition of support, unless it uses the Windows cluster resource model.
    section: third-party replication
    words: the solution must meet the applicable Windows hardware support requirements
    requires: {cluster.components_certified: true}
    caps: requirement-not-met
    failed: The hardware used for third-party replication is not certified for Windows Server.
    fix: Use components that the Windows Server Catalog lists.
    why: The page says "must" and gives no support level.
    asked:
      - Cluster validation for a third-party replication DAG
      - Must an Exchange DAG with array replication pass Test-Cluster?
      - Our storage vendor replicates the DAG, does Microsoft want a validation report?
      - Why does the documentation disagree on validating TPR hardware?
    examples:
      holds:
        - {workload: {product: exchange-server, release: "2013", topology: database-availability-group}, cluster: {service: mscs, components_certified: true}, replication: {mechanism: third-party-api}}
        - {workload: {product: exchange-server, release: "2019", topology: database-availability-group}, cluster: {service: mscs, components_certified: true}, replication: {mechanism: third-party-api}}
      fails:
        - {workload: {product: exchange-server, release: "2019", topology: database-availability-group}, cluster: {service: mscs, components_certified: false}, replication: {mechanism: third-party-api}}
      unknown:
        - {workload: {product: exchange-server, release: "2019", topology: database-availability-group}, cluster: {service: mscs}, replication: {mechanism: third-party-api}}
      not-applicable:
        - {workload: {product: exchange-server, release: "2010", topology: database-availability-group}, cluster: {service: mscs}, replication: {mechanism: third-party-api}}
        - {workload: {product: exchange-server, release: "2019", topology: database-availability-group}, cluster: {service: mscs}, replication: {mechanism: continuous-replication}}
        - {workload: {product: exchange-server, release: "2019", topology: database-availability-group}, cluster: {service: other}, replication: {mechanism: third-party-api}}
        - {workload: {product: other, release: "2019", topology: database-availability-group}, cluster: {service: mscs}, replication: {mechanism: third-party-api}}
