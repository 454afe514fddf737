document: rhel-10-quorum-devices

applies: {all: [{cluster.service: pacemaker}, {some: {nodes: {nodes.os.release: {at_least: rhel-7}}}}]}

clauses:
  - id: rhel-10-quorum-devices.outside-the-cluster
    kind: recommendation
    says: The quorum device (qdevice, qnetd) should not run on a node of the cluster.
    section: Chapter 27
    words: A quorum device should not be run on an existing cluster node
    applies: {cluster.quorum_devices: 1}
    requires: {cluster.witness.is_member: {is_not: true}}
    why: The guide says "should not", and gives no support level.
    asked:
      - qnetd on a RHEL cluster member?
      - May the qdevice server run on a node of the same cluster?
      - Can the witness be installed on one of the two nodes?
      - We have no third machine for corosync-qnetd, may we co-locate it?
      - Does Red Hat require a separate host for the arbitrator?
    examples:
      holds:
        - {cluster: {service: pacemaker, quorum_devices: 1, witness: {is_member: false}}, nodes: [{os: {release: rhel-7}}]}
        - {cluster: {service: pacemaker, quorum_devices: 1, witness: {is_member: false}}, nodes: [{os: {release: rhel-10}}]}
      fails:
        - {cluster: {service: pacemaker, quorum_devices: 1, witness: {is_member: true}}, nodes: [{os: {release: rhel-7}}, {os: {release: rhel-6}}]}
      unknown:
        - {cluster: {service: pacemaker, quorum_devices: 1}, nodes: [{os: {release: rhel-7}}]}
      not-applicable:
        - {cluster: {service: pacemaker, quorum_devices: 0}, nodes: [{os: {release: rhel-7}}]}
        - {cluster: {service: serviceguard, quorum_devices: 1}, nodes: [{os: {release: rhel-7}}]}
        - {cluster: {service: pacemaker, quorum_devices: 1}, nodes: [{os: {release: rhel-6}}]}

  - id: rhel-10-quorum-devices.for-several-clusters
    kind: statement
    says: One quorum device (qnetd) may serve several clusters, each with its own algorithm (ffsplit, lms).
    section: Chapter 27
    words: a single quorum device may be used by several clusters
    stance: allowed
    asked:
      - Shared qnetd for multiple RHEL clusters?
      - Does each cluster need its own witness server?
      - We have many two-node pairs and want a central arbitrator
      - Can fifty-fifty split and last man standing be mixed on one qdevice host?
