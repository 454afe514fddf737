document: article-3397471

applies:
  all:
    - {cluster.service: pacemaker}
    - {workload.product: sap-hana}
    - {some: {nodes: {nodes.os.release: {at_least: rhel-6}}}}

clauses:
  - id: article-3397471.subscription
    kind: requirement
    says: Every node has a subscription for RHEL for SAP Solutions, or for RHEL for SAP HANA, which is no longer sold.
    section: Policies, Red Hat subscriptions for SAP HANA support
    words: One of these subscriptions for each cluster node is required
    level_words: Red Hat provides support for RHEL High Availability resource-agents managing SAP
    requires: {every: {nodes: {nodes.os.edition: for-sap}}}
    caps: no-assistance
    failed: SAP HANA runs on RHEL without an SAP subscription[ on {nodes}].
    fix: Buy RHEL for SAP Solutions for every node of the cluster.
    why: Without it Red Hat does not assist with the management of SAP HANA. RHEL for SAP HANA, no longer sold, counts as well.
    asked:
      - Which RHEL subscription for a HANA cluster?
      - Is standard RHEL plus the HA Add-On enough for HANA system replication?
      - We still hold the old RHEL for SAP HANA SKU, is it valid for Pacemaker?
      - Does the HSR secondary need an SAP Solutions entitlement too?
    examples:
      holds:
        - {workload: {product: sap-hana}, cluster: {service: pacemaker}, nodes: [{os: {release: rhel-9, edition: for-sap}}, {os: {release: rhel-9, edition: for-sap}}]}
        - {workload: {product: sap-hana}, cluster: {service: pacemaker}, nodes: [{os: {release: rhel-6, edition: for-sap}}, {os: {release: sles-15, edition: for-sap}}]}
      fails:
        - {workload: {product: sap-hana}, cluster: {service: pacemaker}, nodes: [{os: {release: rhel-9, edition: for-sap}}, {os: {release: rhel-9, edition: none}}]}
      unknown:
        - {workload: {product: sap-hana}, cluster: {service: pacemaker}, nodes: [{os: {release: rhel-9}}]}
      not-applicable:
        - {workload: {product: other}, cluster: {service: pacemaker}, nodes: [{os: {release: rhel-9, edition: none}}]}
        - {workload: {product: sap-hana}, cluster: {service: serviceguard}, nodes: [{os: {release: rhel-9, edition: none}}]}
        - {workload: {product: sap-hana}, cluster: {service: pacemaker}, nodes: [{os: {release: rhel-5, edition: none}}]}

  - id: article-3397471.scope
    kind: statement
    says: Red Hat's support may be limited to the cluster software and the resource agents for SAP; SAP may have to be involved.
    section: Policies, Scope of Red Hat support
    words: may be limited to functionality of the High Availability software
    stance: process
    asked:
      - Who supports a HANA Pacemaker problem, Red Hat or SAP?
      - Will Red Hat debug HANA system replication itself?
      - HSR takeover failed inside the database, do we need an SAP incident?
      - Does RHEL support stop at the SAPHana resource agent?
      - Can I refer a customer to SAP for HANA database errors in a cluster?
      - How far does Red Hat's help go for a HANA cluster?
      - Does Red Hat cover only Pacemaker and the SAP HANA resource agents?
      - Can Red Hat send us to SAP about our clustered HANA database?
      - When must SAP be brought into a RHEL HANA failover case?
      - Is the HANA database itself outside Red Hat's remit?
      - Should I tell the customer to involve SAP for HANA replication errors?
