# Assumptions for facts that are not stated.

defaults:
  - says: all hosts are in one site
    when: {nodes.hypervisor: proxmox-ve, nodes.hypervisor_host: true}
    assume: {cluster.geographically_dispersed: false}
    why: Multi-site clusters are rare, and their owners usually say so.
    source: our estimate
    rank: 496

  - says: local network latency between the hosts
    when: {nodes.hypervisor: proxmox-ve, nodes.hypervisor_host: true, cluster.geographically_dispersed: false}
    assume: {cluster.round_trip_ms: as-required}
    why: Latency within one site is less than a millisecond.
    source: our estimate
    rank: 497
