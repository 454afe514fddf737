document: ha-16-concepts

applies: {all: [{cluster.service: pacemaker}, {some: {nodes: {nodes.os.release: sles-16}}}]}

clauses:
  - id: ha-16-concepts.at-most-32-nodes
    kind: requirement
    says: The cluster has at most 32 nodes.
    section: Clusters and nodes
    words: supports clusters with up to 32 nodes
    requires: {count: {nodes: {at_most: 32}}}
    caps: not-supported
    why: The topic states this number as the supported limit.
    failed: The cluster has more than 32 nodes.
    fix: Reduce the cluster to 32 nodes.
    asked:
      - SLE HA 16 node limit?
      - Can a SLES 16 cluster have forty servers?
      - We are sizing a large Pacemaker deployment on SUSE 16
      - What is the maximum number of corosync members?
    examples:
      holds:
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-16}}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-16}}, {}]}
      fails:
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-16}}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}]}
      unknown:
        - {cluster: {service: pacemaker}, nodes: {partial: true, items: [{os: {release: sles-16}}]}}
      not-applicable:
        - {cluster: {service: serviceguard}, nodes: [{os: {release: sles-16}}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-15}}]}

  - id: ha-16-concepts.knet
    kind: statement
    says: Corosync uses knet by default.
    section: Core concepts
    words: uses kronosnet (knet) as the default transport protocol
    applies: {cluster.transport: knet}
    asked:
      - Default corosync transport on SLES 16?
      - Does SUSE HA 16 use kronosnet?
      - Our new cluster's corosync.conf no longer says udpu, is that expected?
      - Which heartbeat protocol does crm cluster init choose on version 16?
