document: hana-12-aws-guide

applies: {all: [{cluster.service: pacemaker, workload.topology: scale-up-system-replication}, {every: {nodes: {nodes.os.release: sles-12, nodes.cloud: aws}}}]}

clauses:
  - id: hana-12-aws-guide.two-zones
    kind: statement
    says: In AWS, a scale-up SAP HANA system on SLES 12 has two nodes in different availability zones of one region.
    section: Supported Scenarios and Prerequisites
    words: Each cluster node is in a different Availability Zone
    applies: {count: {nodes: {at_most: 2}}}
    answers: [hypervisor]
    asked:
      - HANA multi-AZ on SLES 12?
      - Can a SUSE HANA cluster span two AWS regions?
      - Both our HSR EC2 instances are in one AZ, is that the right layout?
      - Where should primary and secondary be placed on Amazon?

  - id: hana-12-aws-guide.two-nodes
    kind: requirement
    says: In AWS, a scale-up SAP HANA cluster on SLES 12 has two nodes.
    section: Supported Scenarios and Prerequisites
    words: Two-node cluster
    level_words: define a Proof of Concept (PoC) with SUSE
    effective: {from: "2020-02-06"}
    requires: {count: {nodes: {at_most: 2}}}
    caps: with-a-proof
    failed: An SAP HANA scale-up cluster in AWS has more than two nodes.
    fix: Use two nodes, or agree on a proof of concept with SUSE.
    why: Unlike the general guide, it has no third node. The date is that of its first commit.
    asked:
      - A third node for HANA on SLES 12 in AWS?
      - Decision maker for scale-up on EC2 with SUSE 12
    examples:
      holds:
        - {workload: {topology: scale-up-system-replication}, cluster: {service: pacemaker}, nodes: [{os: {release: sles-12}, cloud: aws}, {os: {release: sles-12}, cloud: aws}]}
      fails:
        - {workload: {topology: scale-up-system-replication}, cluster: {service: pacemaker}, nodes: [{os: {release: sles-12}, cloud: aws}, {os: {release: sles-12}, cloud: aws}, {os: {release: sles-12}, cloud: aws}]}
      unknown:
        - {workload: {topology: scale-up-system-replication}, cluster: {service: pacemaker}, nodes: [{os: {release: sles-12}, cloud: aws}, {os: {release: sles-12}, cloud: aws}, {os: {release: sles-12}}]}
      not-applicable:
        - {workload: {topology: scale-out-system-replication}, cluster: {service: pacemaker}, nodes: [{os: {release: sles-12}, cloud: aws}]}
        - {workload: {topology: scale-up-system-replication}, cluster: {service: serviceguard}, nodes: [{os: {release: sles-12}, cloud: aws}]}
        - {workload: {topology: scale-up-system-replication}, cluster: {service: pacemaker}, nodes: [{os: {release: sles-12}, cloud: aws}, {os: {release: sles-12}, cloud: azure}]}
        - {workload: {topology: scale-up-system-replication}, cluster: {service: pacemaker}, nodes: [{os: {release: sles-15}, cloud: aws}]}
