document: hana-aws-guide

applies: {all: [{cluster.service: pacemaker, workload.product: sap-hana, workload.topology: scale-up-system-replication}, {some: {nodes: {nodes.os.release: sles-15, nodes.cloud: aws}}}]}

clauses:
  - id: hana-aws-guide.two-nodes
    kind: requirement
    says: In AWS, a scale-up SAP HANA cluster with the classic agents has two nodes.
    section: Supported scenarios and prerequisites
    words: Two-node clusters
    level_words: define a Proof of Concept (PoC) with SUSE
    applies: {workload.hana_agents: sap-hana-sr}
    requires: {count: {nodes: {at_most: 2}}}
    caps: with-a-proof
    failed: An SAP HANA scale-up cluster in AWS has more than two nodes.
    fix: Use two nodes, or agree on a proof of concept with SUSE.
    why: >-
      The guide limits support to what it lists, and offers a proof of concept for other scenarios. Unlike the general guide, it has no
      third node.
    asked:
      - A third node for HANA on SLES in AWS?
      - Majority maker for scale-up on EC2
    examples:
      holds:
        - {workload: {product: sap-hana, topology: scale-up-system-replication, hana_agents: sap-hana-sr}, cluster: {service: pacemaker}, nodes: [{os: {release: sles-15}, cloud: aws}, {os: {release: sles-15}, cloud: aws}]}
        - {workload: {product: sap-hana, topology: scale-up-system-replication, hana_agents: sap-hana-sr}, cluster: {service: pacemaker}, nodes: [{os: {release: sles-15}, cloud: aws}]}
      fails:
        - {workload: {product: sap-hana, topology: scale-up-system-replication, hana_agents: sap-hana-sr}, cluster: {service: pacemaker}, nodes: [{os: {release: sles-15}, cloud: aws}, {os: {release: sles-15}, cloud: aws}, {os: {release: rhel-8}, cloud: none}]}
      unknown:
        - {workload: {product: sap-hana, topology: scale-up-system-replication}, cluster: {service: pacemaker}, nodes: [{os: {release: sles-15}, cloud: aws}, {os: {release: sles-15}, cloud: aws}, {os: {release: sles-15}, cloud: aws}]}
      not-applicable:
        - {workload: {product: sap-hana, topology: scale-up-system-replication, hana_agents: sap-hana-sr-angi}, cluster: {service: pacemaker}, nodes: [{os: {release: sles-15}, cloud: aws}, {os: {release: sles-15}, cloud: aws}, {os: {release: sles-15}, cloud: aws}]}
        - {workload: {product: sap-hana, topology: scale-out-system-replication, hana_agents: sap-hana-sr}, cluster: {service: pacemaker}, nodes: [{os: {release: sles-15}, cloud: aws}]}
        - {workload: {product: sap-hana, topology: scale-up-system-replication, hana_agents: sap-hana-sr}, cluster: {service: pacemaker}, nodes: [{os: {release: sles-15}, cloud: azure}]}
        - {workload: {product: sap-hana, topology: scale-up-system-replication, hana_agents: sap-hana-sr}, cluster: {service: pacemaker}, nodes: [{os: {release: sles-12}, cloud: aws}]}
        - {workload: {product: sap-hana, topology: scale-up-system-replication, hana_agents: sap-hana-sr}, cluster: {service: serviceguard}, nodes: [{os: {release: sles-15}, cloud: aws}]}
        - {workload: {product: other, topology: scale-up-system-replication}, cluster: {service: pacemaker}, nodes: [{os: {release: sles-15}, cloud: aws}]}

  - id: hana-aws-guide.network
    kind: statement
    says: >-
      In AWS, the two nodes are in different availability zones of one region, and the overlay IP address is outside the VPC's CIDR range.
    section: Supported scenarios and prerequisites
    words: Each cluster node is in a different Availability Zone (AZ)
    level_words: we limit the support to scale-up (single-box to single-box) system replication
    stance: required
    asked:
      - Both HANA nodes in one AZ on SLES?
      - May the overlay IP come from the VPC CIDR?

  - id: hana-aws-guide.one-account
    kind: statement
    says: Route tables and other parts of the network in another AWS account (a shared VPC) are not supported.
    section: AWS requirements
    words: table in another account (shared VPC setup) is not supported
    stance: not-allowed
    asked:
      - Shared VPC for a SUSE HANA cluster?
      - Our route tables belong to a central networking account
