document: article-4016901

applies:
  all:
    - {cluster.service: pacemaker}
    - {workload.product: sap-s4hana}
    - {some: {nodes: {nodes.os.release: {at_least: rhel-6}}}}

clauses:
  - id: article-4016901.subscription
    kind: requirement
    says: Every node has a subscription for RHEL for SAP Solutions, or in a public cloud for RHEL for SAP with High Availability and Update Services.
    section: Red Hat subscriptions for SAP S/4HANA support
    words: One of these subscriptions is required in order for Red Hat
    level_words: Red Hat provides support for RHEL High Availability's resource-agents managing SAP
    requires: {every: {nodes: {nodes.os.edition: for-sap}}}
    caps: no-assistance
    failed: S/4HANA runs on RHEL without an SAP subscription[ on {nodes}].
    fix: Buy RHEL for SAP Solutions for every node of the cluster, or use the cloud's RHEL for SAP with High Availability.
    why: Without it Red Hat does not assist with the management of S/4HANA. The subscription of a public cloud, RHEL for SAP with High Availability and Update Services, counts as well.
    asked:
      - Which RHEL subscription for S/4HANA clustering?
      - Can I cluster ASCS and ERS on a plain RHEL entitlement?
      - Which pay-as-you-go marketplace image do we need for S/4 HA in Azure or AWS?
      - Is a special Red Hat SAP license necessary for ENSA2 nodes?
    examples:
      holds:
        - {workload: {product: sap-s4hana}, cluster: {service: pacemaker}, nodes: [{os: {release: rhel-9, edition: for-sap}}, {os: {release: rhel-9, edition: for-sap}}]}
        - {workload: {product: sap-s4hana}, cluster: {service: pacemaker}, nodes: [{os: {release: rhel-6, edition: for-sap}}, {os: {release: sles-15, edition: for-sap}}]}
      fails:
        - {workload: {product: sap-s4hana}, cluster: {service: pacemaker}, nodes: [{os: {release: rhel-9, edition: for-sap}}, {os: {release: rhel-9, edition: none}}]}
      unknown:
        - {workload: {product: sap-s4hana}, cluster: {service: pacemaker}, nodes: [{os: {release: rhel-9}}]}
      not-applicable:
        - {workload: {product: other}, cluster: {service: pacemaker}, nodes: [{os: {release: rhel-9, edition: none}}]}
        - {workload: {product: sap-s4hana}, cluster: {service: serviceguard}, nodes: [{os: {release: rhel-9, edition: none}}]}
        - {workload: {product: sap-s4hana}, cluster: {service: pacemaker}, nodes: [{os: {release: rhel-5, edition: none}}]}

  - id: article-4016901.scope
    kind: statement
    says: Red Hat's support may be limited to the cluster software and the resource agents for SAP; SAP may have to be involved.
    section: Scope of Red Hat support
    words: may be limited to the functionality of the High Availability software
    stance: process
    asked:
      - Who supports an S/4HANA cluster issue, Red Hat or SAP?
      - Will Red Hat troubleshoot the enqueue server itself?
      - ASCS does not start under Pacemaker, do we need an OSS ticket too?
      - Does RHEL support go beyond the SAPInstance agent?
      - Can I send a customer to SAP for S/4 application faults in a cluster?
      - How far does Red Hat's help go for clustered S/4HANA?
      - Is Red Hat's part limited to the cluster and SAPInstance agents for S/4HANA?
      - Can Red Hat refer us to SAP about ASCS or ERS?
      - When do we have to bring SAP into an S/4HANA Pacemaker case?
      - Is the S/4HANA application itself outside Red Hat's remit?
      - Should I ask the customer to engage SAP for S/4HANA enqueue errors?
