document: article-2823721

applies: {all: [{cluster.service: pacemaker}, {some: {nodes: {nodes.os.release: {at_least: rhel-7}}}}]}

clauses:
  - id: article-2823721.latency
    kind: statement
    says: A round-trip latency of 2 ms or less between the nodes is best; above 300 ms Red Hat may be unable to help.
    section: Policies, Latency of cluster interconnect networks
    words: higher than 300ms round-trip latency between any nodes may produce instability
    asked:
      - Recommended corosync latency on RHEL?
      - Is 10 ms ping between Pacemaker nodes acceptable?
      - We see token losses on a slow heartbeat link, will Red Hat still help?
      - What is the ideal RTT for the cluster interconnect?

  - id: article-2823721.between-sites
    kind: requirement
    says: The round-trip latency between the sites of a cluster is at most 300 ms.
    section: Policies, Latency of cluster interconnect networks
    words: may be unable to accommodate deployments operating with high inter-node latency
    applies: {cluster.geographically_dispersed: true}
    requires: {cluster.round_trip_ms: {at_most: 300}}
    caps: requirement-not-met
    failed: The round-trip latency between the nodes is more than 300 ms.
    fix: Connect the sites with a faster network, or build a cluster at each.
    why: The article says "may be unable", and does not refuse support outright.
    asked:
      - Maximum RTT for a RHEL stretch cluster?
      - Can Pacemaker nodes be on different continents?
      - Our WAN link between datacenters has high ping, is it too slow for clustering?
      - How much inter-site delay or distance does Red Hat tolerate?
    examples:
      holds:
        - {cluster: {service: pacemaker, geographically_dispersed: true, round_trip_ms: 300}, nodes: [{os: {release: rhel-9}}]}
        - {cluster: {service: pacemaker, geographically_dispersed: true, round_trip_ms: 299}, nodes: [{os: {release: rhel-7}}]}
      fails:
        - {cluster: {service: pacemaker, geographically_dispersed: true, round_trip_ms: 301}, nodes: [{os: {release: rhel-9}}]}
        - {cluster: {service: pacemaker, geographically_dispersed: true, round_trip_ms: 301}, nodes: [{os: {release: rhel-9}}, {os: {release: rhel-6}}]}
      unknown:
        - {cluster: {service: pacemaker, geographically_dispersed: true}, nodes: [{os: {release: rhel-9}}]}
      not-applicable:
        - {cluster: {service: pacemaker, geographically_dispersed: true}, nodes: [{os: {release: rhel-6}}]}
        - {cluster: {service: serviceguard, geographically_dispersed: true, round_trip_ms: 300}, nodes: [{}]}
        - {cluster: {service: pacemaker, geographically_dispersed: false, round_trip_ms: 300}, nodes: [{os: {release: rhel-9}}]}
