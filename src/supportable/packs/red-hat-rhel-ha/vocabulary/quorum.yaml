# Phrases for quorum and quorum devices in Pacemaker clusters, on any distribution.

context: {cluster.service: [none, pacemaker, red-hat-cluster-suite, other]}

terms:
  qnetd: "([corosync] (qnetd|q-device)|quorum (device|server)) [(server|host|daemon|service)]"
  daemon: "([corosync] qnetd [(server|host|daemon|service)]|quorum (server|device host))"
  a-node: "((first|second|primary|secondary|active|passive|standby|one|existing) [cluster] <node>|<node> (1|2)|one of [two] {names} [cluster] <node>|cluster <node>)"
  clusters: "(several|multiple|many|different|separate|all [of]|{!one!} {number}) [(different|separate)] {names} clusters!"
  spare: "(second|another|backup|additional|redundant|standby|fail-over)"
  tie-breaker: "auto (tie-breaker) [1]"
  policy: "no quorum policy [(is|set)] [to]"

topics:
  auto-tie-breaker:
    name: the auto_tie_breaker quorum option
    formerly: the quorum option auto_tie_breaker
    phrases: [<tie-breaker>]
    implies: {cluster.service: pacemaker}
  wait-for-all:
    name: the wait_for_all quorum option
    formerly: the quorum option wait_for_all
    phrases: ["wait for all [1]"]
    when: {cluster.service: pacemaker}
  shared-quorum-server:
    name: one quorum server for several clusters
    sets: {cluster.quorum_devices: 1}
    phrases: [<clusters>, "(second|another) cluster {!<node>}", "serve (them all|all of them)"]
    near: [<qnetd>]
    unless: ["<node> of"]
    also: ["(single|same|common|central|serve|arbitrate|share|re-use|vote|(different|unique|distinct) [cluster] name|differently named)"]
    matches: ["Can three RHEL 9 clusters share a quorum device?"]
  same-cluster-name:
    name: clusters with the same name
    formerly: clusters of the same name
    phrases: ["(same|identical) [cluster] name"]
    near: [<qnetd>, clusters!]
  quorum-algorithm:
    name: the ffsplit or lms quorum device algorithm
    formerly: the algorithm ffsplit or lms of a quorum device
    sets: {cluster.quorum_devices: 1}
    phrases: ["(ffsplit|lms) [algorithm]", "algorithm (ffsplit|lms)"]
    when: {cluster.service: pacemaker}
  virtual-quorum-server:
    name: a quorum server in a virtual machine
    sets: {cluster.quorum_devices: 1}
    phrases: ["{=<qnetd> [(run|be|is)]} (on|in|as|be|is) [small] [{nodes.hypervisor}] (vm|virtual machine)", "virtual {=<qnetd>}"]
    when: {nodes.os.release: {family: rhel}}
    also: [serve]
  quorum-server-release:
    name: operating system of the quorum server
    like: nodes.os.release
    runs_on: the quorum server
    sets: {cluster.quorum_devices: 1}
    phrases: ["{=<daemon> (run|be|is|stay|on) [still] [(run|on)] [on]} {nodes.os.release=rhel}", "{nodes.os.release=rhel} {=<daemon>}"]
    near: ["{nodes.os.release=rhel} ... {nodes.os.release=rhel}"]
    also: [mix]
    matches: [RHEL 8 cluster whose qnetd server stays on RHEL 7]

phrases:
  - say: [<qnetd>]
    unless: ["(<spare>|two|three|several|multiple) <qnetd>"]
    sets: {cluster.quorum_devices: 1}
    also: ["((third|separate) (site|location|room|rack)|tie-breaker|arbiter|arbitrate|quorum|vote|fence race|outside [of]|external|central|(third|separate|dedicated) [small] (machine|host|server|box))"]
  - {say: [third vote], when: {cluster.service: pacemaker}, unless: [<qnetd>], sets: {cluster.quorum_devices: 1}}
  - {say: ["<spare> <qnetd>", "(several|multiple) <qnetd>"], unless: ["(clusters!|(second|another) cluster|replace|move|migrate|switch)"], sets: {cluster.quorum_devices: 2}}
  - {say: ["{!one!} {number} <qnetd>"], unless: [clusters!], sets: {cluster.quorum_devices: $1}}
  - {say: [<qnetd>], near: ["(<spare>|two|three|several|multiple) <qnetd>"], unless: ["(clusters!|(second|another) cluster|replace|move|migrate|switch)"], sets: {}}
  - {say: ["<no> third (machine|server|host|node|vote|box)", and nothing else], near: ["(disk-less|watchdog-only)"], unless: [<qnetd>], sets: {cluster.quorum_devices: 0}}
  - {say: ["<no> third (machine|server|host|site|node) ~ <qnetd>"], sets: {cluster.quorum_devices: 0}}
  - say:
      - "<qnetd> [(be|is)] [(run|installed|hosted|placed)] (on|onto) (one of [two] {names} [own] [cluster] <node>|[one] [existing] cluster <node>|one <node>)"
      - "<daemon> ~ (on|onto) <a-node>"
      - "(<a-node>|one of them) [(also|can|will|would|could)] (host|run|is|be) [also] <daemon>"
    when: {cluster.service: pacemaker}
    sets: {cluster.quorum_devices: 1, cluster.witness.is_member: true}
  - {say: [heuristic], near: [<qnetd>], sets: {cluster.quorum_device_heuristics: true}}

  - {say: ["two node (1|true|mode|option)"], when: {cluster.service: pacemaker}, sets: {cluster.two_node: true}}
  - {say: ["(<no>|nor|or) <tie-breaker>"], near: ["two {=<node>}"], sets: {cluster.two_node: true}}
  - {say: [<tie-breaker>], near: [sbd], unless: ["(with|and) <qnetd>"], sets: {cluster.two_node: false}}
  - {say: ["<policy> stop"], sets: {cluster.no_quorum_policy: stop}}
  - {say: ["<policy> freeze"], sets: {cluster.no_quorum_policy: freeze}}
  - {say: ["<policy> ignore"], sets: {cluster.no_quorum_policy: ignore}}
  - {say: ["<policy> suicide"], sets: {cluster.no_quorum_policy: suicide}}
  - {say: ["<policy> demote"], sets: {cluster.no_quorum_policy: demote}}
  - {say: ["<policy> fence"], sets: {cluster.no_quorum_policy: fence}}
