# Phrases for the network of corosync: transports, links, bonds, addresses and the token.

context: {cluster.service: [none, pacemaker, red-hat-cluster-suite, other]}

terms:
  of-cluster: "[(corosync|knet|network|cluster|heartbeat|redundant)] [(corosync|knet|network|heartbeat)]"
  link: "(link|ring|channel)"
  links: "(rings!|links!|channels!|(ring|link) (0|1)|second [corosync] <link>|addresses! per node)"
  network: "[ip] (network|subnet|vlan)"
  beside-links: "(redundant|redundancy|heartbeat|communication|path|nic|port|network card|switch|physically|interconnect)"
  bond: "[(bond|bonding) [in]] [mode]"
  token: "[corosync] [totem] token [timeout]"

topics:
  shared-interconnect:
    name: a cluster interconnect that shares its network with other traffic
    phrases:
      - "<no> (dedicated|separate|private) [(heartbeat|corosync|cluster|private)] [heartbeat] (network|interconnect|nic|interface|vlan)"
      - "(heartbeat|corosync|interconnect) [traffic] (on|over|share) (public|production|application) (network|nic|interface|lan)"
      - "same (network|nic|interface|lan) as"
    when: {cluster.service: pacemaker, nodes.os.release: {family: rhel}}
    also: ["(lan|traffic|nic|heartbeat)"]
    matches: [RHEL 9 cluster with the heartbeat on the production network]
  adding-nodes-online:
    name: adding a node while the cluster is running
    formerly: adding a node while the cluster runs
    phrases: ["to running!", on fly, "<no> (stopping|downtime)", online]
    near: [add]
    when: {cluster.transport: udpu, nodes.os.release: {family: rhel}}
    matches: ["Can I add a node online to a RHEL 7 cluster with udpu?"]
  corosync-without-pacemaker:
    name: corosync without Pacemaker
    phrases: ["corosync [alone] [on {names}] (without pacemaker|stand-alone)", stand-alone corosync]
    when: {nodes.os.release: {family: rhel}}
    implies: {cluster.service: pacemaker}

phrases:
  - {say: [dhcp], unless: ["dhcp (server|service|role|fail-over)"], when: {cluster.service: pacemaker}, sets: {nodes.address_by_dhcp: true}, also: ["(ip|address|interface)"]}
  - {say: ["static (ip [address]|address)"], when: {cluster.service: pacemaker}, sets: {nodes.address_by_dhcp: false}}
  - say: ["(virtual|floating|service) ip [address]", vip, ipaddr2]
    when: {cluster.service: pacemaker, nodes.cloud: none, workload.product: {is_not: sql-server}}
    unless: ["(cloud|subnet)"]
    sets: {}

  # Transports
  - {say: ["[udp] broadcast (over|on|with) ipv6"], when: {nodes.os.release: {family: [rhel, sles]}}, sets: {cluster.transport: udp, cluster.broadcast_over_ipv6: true}}
  - {say: ["(knet|kronosnet)"], sets: {cluster.transport: knet}, also: ["(transport|protocol)"]}
  - {say: [udpu], sets: {cluster.transport: udpu}, also: ["(transport|unicast)"]}
  - {say: ["[knet transport] sctp"], sets: {cluster.transport: knet, cluster.knet_transport: sctp}, also: ["(transport|protocol)"]}
  - {say: ["knet (transport [(is|set)] [to]|over|with|on) udp"], sets: {cluster.transport: knet, cluster.knet_transport: udp}}
  - {say: [multicast], unless: [unicast], when: {cluster.service: pacemaker}, sets: {cluster.transport: udp}, also: [transport]}
  - {say: [unicast], unless: [multicast], when: {cluster.service: pacemaker, nodes.os.release: [sles-12, sles-15, rhel-6, rhel-7]}, sets: {cluster.transport: udpu}, also: [transport]}

  # Links
  - {say: ["{number} <of-cluster> (links!|rings!)", "{number} corosync channels!"], unless: ["(ring|link) 0"], sets: {cluster.links: $1}, also: [<beside-links>]}
  - {say: ["{number} address (per|for each) node"], when: {cluster.service: pacemaker}, sets: {cluster.links: $1}}
  - say: ["[(only|just)] (one|single) <of-cluster> (link|ring|interconnect|nic {!(per|for each) <link>}) [only]"]
    when: {cluster.service: pacemaker}
    sets: {cluster.links: 1}
  - say: ["[(only|just)] (one|single) (un-bonded|non-bonded) <of-cluster> (link|ring|nic|interface)"]
    sets: {cluster.links: 1, cluster.link_redundancy: none}
  - say: ["[(only|just)] (one|single) (nic|network (card|adapter|interface|port|path|connection)|(communication|corosync) path) [only]"]
    near: ["{nodes.os.release=sles}"]
    unless: ["(with|in|and|as|is|are) (bond|team)", "(rings!|links!|bonded!|teamed!|<vm>)"]
    when: {cluster.service: pacemaker, nodes.virtual: [none, false]}
    sets: {cluster.links: 1, cluster.link_redundancy: none}
  - say: [rrp, "redundant [corosync] (ring|links!) [protocol]", "(second|dual) [corosync] <link>", "(ring|link) 0 [addr] [(and|,)] (ring|link) 1 [addr]", "both [(corosync|knet)] <link>"]
    unless: ["(3|4|5|6|7|8|9|10) <of-cluster> (links!|rings!)", "(ring|link) (2|3|4|5|6|7)"]
    when: {nodes.os.release: {family: [rhel, sles, ubuntu]}}
    sets: {cluster.links: 2}
    also: [<beside-links>]
  # No document that was read says what became of the redundant ring protocol.
  - {say: [rrp, redundant ring protocol], near: ["{nodes.os.release}"], unless: ["(gfs|dlm)"], when: {nodes.os.release: [rhel-8, rhel-9, rhel-10, sles-16]}, unknown: true}
  - say: ["(on|in|over|share|use|using) (same|one|single) <network>", "same <network>"]
    near: ["{=<links>}"]
    unless: ["(separate|different|own)"]
    when: {cluster.service: pacemaker, nodes.cloud: {is_not: azure}}
    sets: {cluster.links_on_different_networks: false}
  - say: ["[{number}] (separate|different|distinct|dedicated|own) <network>", "(on|in) another <network>", "one [<link>] (per|(on|for|in) each) <network>"]
    near: ["{=<links>}"]
    when: {cluster.service: pacemaker, nodes.cloud: {is_not: azure}}
    sets: {cluster.links_on_different_networks: true}
    also: [<beside-links>]

  # Bonds
  - say: ["[(network|nic)] bond [pair [of]] [(nic|interface|networking)]"]
    when: {cluster.service: pacemaker}
    sets: {cluster.link_redundancy: bonding}
    denied: {cluster.link_redundancy: none}
    also: ["(<beside-links>|bond 0|[private] interconnect)"]
  - {say: ["[(network|nic)] teaming!", teamd, "teamed! (nic|interface|device)"], when: {cluster.service: pacemaker}, uses: nic-teaming, also: ["([private] interconnect|heartbeat [network])"]}
  - {say: ["<bond> balance-rr [bond] [mode]", "[bond] mode 0"], near: [bond], sets: {cluster.link_redundancy: bonding, cluster.bonding_mode: balance-rr}}
  - {say: ["<bond> active-backup [bond] [mode]", "[bond] mode 1"], near: [bond], sets: {cluster.link_redundancy: bonding, cluster.bonding_mode: active-backup}}
  - {say: ["<bond> balance-xor [bond] [mode]", "[bond] mode 2"], near: [bond], sets: {cluster.link_redundancy: bonding, cluster.bonding_mode: balance-xor}}
  - {say: ["<bond> broadcast [bond] [mode]", "[bond] mode 3"], near: [bond], sets: {cluster.link_redundancy: bonding, cluster.bonding_mode: broadcast}}
  - {say: ["[bond] mode 4"], near: [bond], sets: {cluster.link_redundancy: bonding, cluster.bonding_mode: 802.3ad}}
  - {say: ["<bond> (lacp|802.3ad) [bond] [mode]"], when: {nodes.os.release: {family: [rhel, sles]}}, sets: {cluster.link_redundancy: bonding, cluster.bonding_mode: 802.3ad}, also: ["([private] interconnect|heartbeat [network])"]}
  - {say: ["<bond> balance-tlb [bond] [mode]", "[bond] mode 5"], near: [bond], sets: {cluster.link_redundancy: bonding, cluster.bonding_mode: balance-tlb}}
  - {say: ["<bond> balance-alb [bond] [mode]", "[bond] mode 6"], near: [bond], sets: {cluster.link_redundancy: bonding, cluster.bonding_mode: balance-alb}}

  # The token
  - say: ["<token> ~ [(set|raised|increased)] [to] {ms}", "<token> [(is|of|[set] to)] {number}", "{ms} <token>"]
    sets: {cluster.token_timeout_ms: $1}
    also: ["(token timeout|totem|increase|lower|value|minimum|maximum|limit)"]
  - say: ["to {ms}"]
    near: [<token>]
    unless: ["(latency|rtt|round-trip|consensus|sbd|watchdog)"]
    sets: {cluster.token_timeout_ms: $1}
    also: ["(increase|lower|value|(from|default [of]) ({ms}|{number}))"]
