document: article-3163171

applies:
  all:
    - {cluster.service: [pacemaker, red-hat-cluster-suite]}
    - {cluster.resilient_storage: true}
    - {some: {nodes: {nodes.os.release: {at_least: rhel-6}}}}

clauses:
  - id: article-3163171.two-milliseconds
    kind: requirement
    says: With Resilient Storage, the latency between the nodes is at most 2 milliseconds.
    section: Policies, Max 2ms interconnect latency
    words: consistent peak latency of 2ms or less
    level_words: Red Hat only provides support for Resilient Storage deployments that utilize
    requires: {cluster.round_trip_ms: {at_most: 2}}
    caps: not-supported
    failed: "The network latency between the nodes is {cluster.round_trip_ms}; with Resilient Storage the limit is 2 ms."
    fix: Connect the nodes with a faster network, or do not use DLM and GFS2.
    why: The article says that Red Hat only supports such networks.
    asked:
      - Maximum network latency for GFS2?
      - Can DLM run across datacenters with 5 ms ping?
      - Our RHEL cluster filesystem is slow over the WAN, is the link within limits?
      - What RTT does Red Hat require for Resilient Storage?
    examples:
      holds:
        - {cluster: {service: pacemaker, resilient_storage: true, round_trip_ms: 2}, nodes: [{os: {release: rhel-9}}, {os: {release: rhel-9}}]}
        - {cluster: {service: red-hat-cluster-suite, resilient_storage: true, round_trip_ms: 1}, nodes: [{os: {release: rhel-6}}, {os: {release: sles-15}}]}
      fails:
        - {cluster: {service: pacemaker, resilient_storage: true, round_trip_ms: 3}, nodes: [{os: {release: rhel-9}}, {os: {release: rhel-9}}]}
      unknown:
        - {cluster: {service: pacemaker, resilient_storage: true}, nodes: [{os: {release: rhel-9}}, {os: {release: rhel-9}}]}
      not-applicable:
        - {cluster: {service: pacemaker, resilient_storage: false, round_trip_ms: 3}, nodes: [{os: {release: rhel-9}}, {os: {release: rhel-9}}]}
        - {cluster: {service: serviceguard, resilient_storage: true, round_trip_ms: 3}, nodes: [{os: {release: rhel-9}}]}
        - {cluster: {service: red-hat-cluster-suite, resilient_storage: true, round_trip_ms: 3}, nodes: [{os: {release: rhel-5}}]}
