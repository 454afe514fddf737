# How many replicas and databases an availability group has.
context: {workload.product: sql-server}

terms:
  n: "{!{year}} {number}"
  many: "{!one!} {!{year}} {number}"
  sync: "(sync|synchronous|synchronously|synchrone) [commit] [mode]"
  async: "(async|asynchronous|asynchronously|asynchrone) [commit]"
  replica: "(replica|replikate)"
  secondary: "secondary [replica]"
  extra: "[(more|additional|extra|further|readable|dr|remote)]"
  one-async: "(and|plus|with|add|want|need) <extra> <async> [(readable|dr|reporting)] (one|replica!|secondary! [replica!])"
  config-only: "(config-only|configuration-only)"
  no-config: "(<no>|instead of) [third] <config-only>"
  and-config: "[,] (and|plus|with) [one] <config-only> [(replica|node)]"
  fci: "{workload.topology=failover-cluster-instance}"
  linux: "(linux|pacemaker|rhel|red hat|sles|suse|ubuntu)"

phrases:
  - say: ["<many> [(availability|ag|<async>)] <replica>"]
    unless: ["(kubernetes|hyper-v replica|storage replica)"]
    sets: {workload.replicas: $1}
    implies: {workload.topology: availability-group}
    cue: cluster
  - say: ["<n> [<async>] <secondary>", "<n> {=readable secondary}"]
    unless: ["(log-ship|mirror)", "(upgrade|patch|only|lose|on) [only] one secondary"]
    sets: {workload.replicas: $1 + 1}
    implies: {workload.topology: availability-group}
    cue: cluster
  - {say: ["<many> (data|full) replica"], unless: [<config-only>], sets: {workload.replicas: $1, workload.configuration_only_replica: false}, implies: {workload.topology: availability-group}}
  - say:
      - "<many> [(data|full)] (replica|node) <and-config>"
      - "<many> [(data|full)] replica {=... (will|would|want to|plan to|going to) add ...} <config-only> [(replica|node)]"
      - "<config-only> [(replica|node)] {=(for|to|beside|next to)} <many> [(data|full)] replica"
    unless: [<no-config>, "(including|of which)"]
    sets: {workload.replicas: $1 + 1, workload.configuration_only_replica: true}
    implies: {workload.topology: availability-group}
    cue: cluster
  - say: ["third [,] [(dr|<async>|data)] (replica|copy)", "(second|another) secondary"]
    when: {workload.topology: availability-group}
    unless: ["{!2} <many> replica", "(log-ship|back-up|distributed)", <config-only>]
    sets: {workload.replicas: 3}
  - {say: ["2 (replica|node)"], near: ["third [,] [(dr|<async>|data)] (replica|copy)"], unless: ["(log-ship|back-up|distributed)", <config-only>], sets: {}}
  - {say: ["<many> [physical] {names} hosts!"], near: ["<many> replica", "{=({nodes.hypervisor}|hyper-v|<vm>)}"], sets: {}}
  - say: ["<no> third (<machine>|<vm>|instance)"]
    when: {workload.topology: availability-group, cluster.service: pacemaker}
    unless: [<config-only>, "(three|distributed|q-device|qnetd)"]
    sets: {workload.replicas: 2, workload.configuration_only_replica: false}

  # The primary is one of the replicas that commit synchronously.
  - say: ["<many> <sync> [<replica>] {!secondary}"]
    unless: [<async>, <config-only>]
    sets: {workload.synchronous_replicas: $1}
    implies: {workload.replicas: $1, workload.topology: availability-group}
    cue: cluster
  - say: ["<n> <sync> <secondary>"]
    unless: [<async>, <config-only>]
    sets: {workload.synchronous_replicas: $1 + 1}
    implies: {workload.replicas: $1 + 1, workload.topology: availability-group}
    cue: cluster
  - say: ["<many> <sync> [<replica>] {!secondary}", "<many> of (them|which) [(are|commit|in|use)] <sync>"]
    sets: {workload.synchronous_replicas: $1}
    implies: {workload.topology: availability-group}
    cue: cluster
  - {say: ["<n> <sync> <secondary>"], sets: {workload.synchronous_replicas: $1 + 1}, implies: {workload.topology: availability-group}, cue: cluster}
  - say: ["<many> <sync> [<replica>] {!secondary} ... <n> <extra> <async> [(<replica>|<secondary>|one)]"]
    unless: [<config-only>]
    sets: {workload.synchronous_replicas: $1, workload.replicas: $1 + $2}
    implies: {workload.topology: availability-group, workload.configuration_only_replica: false}
    cue: cluster
  - say: ["<n> <sync> <secondary> ... <n> <extra> <async> [(<replica>|<secondary>|one)]"]
    unless: [<config-only>]
    sets: {workload.synchronous_replicas: $1 + 1, workload.replicas: $1 + $2 + 1}
    implies: {workload.topology: availability-group, workload.configuration_only_replica: false}
    cue: cluster
  - say: ["<many> <sync> [<replica>] {!secondary} ... <one-async>"]
    unless: [<config-only>]
    sets: {workload.synchronous_replicas: $1, workload.replicas: $1 + 1}
    implies: {workload.topology: availability-group, workload.configuration_only_replica: false}
    cue: cluster
  - say: ["<many> <sync> [<replica>] <and-config>"]
    unless: [<async>]
    sets: {workload.synchronous_replicas: $1, workload.replicas: $1 + 1, workload.configuration_only_replica: true}
    implies: {workload.topology: availability-group}
    cue: cluster
  - say: ["<many> <sync> <replica>"]
    near: [<no-config>]
    unless: [<async>]
    sets: {workload.synchronous_replicas: $1}
    implies: {workload.replicas: $1, workload.topology: availability-group}
    cue: cluster
  - say: ["{=<many> [ag] (replica|node)} ~ [(commit|replicate|set to)] <sync>", "{=<many> {names} (replica|node) ...} (all|each|every one) [of them] ~ [(commit|set to)] <sync>"]
    when: {workload.topology: availability-group}
    near: [<sync>]
    unless: [<async>, <fci>]
    sets: {workload.synchronous_replicas: $1}
  - say: ["{=<many> <secondary>} ~ [(commit|replicate|set to)] <sync>"]
    near: [<sync>]
    unless: [<async>, <fci>]
    sets: {workload.synchronous_replicas: $1 + 1}
  - {say: ["all [of them] [in] <async> [mode]"], when: {workload.topology: availability-group, cluster.service: pacemaker}, unless: [<sync>], sets: {workload.synchronous_replicas: 0}}

  - {say: ["<many> [user] <database>"], sets: {workload.databases: $1}}
  - say: ["(one|single) <database> [(per (ag|group)|each)]", "one per <database>"]
    when: {workload.topology: availability-group}
    unless: ["(more than|second|another|other)"]
    sets: {workload.databases: 1}
  - say: ["(multiple|several|second|another) [user] <database>"]
    when: {workload.topology: availability-group}
    unless: ["(own|second|another|separate) [basic] (ag|availability group|group)"]
    sets: {workload.databases: 2}
  - say: ["{=(add|put|place|include) ... <database> (in|into|to)} [that] same {=(group|ag|availability group)}"]
    when: {workload.topology: availability-group}
    unless: ["(databases!|dbs!|replica|system|master|msdb|distribution)"]
    sets: {workload.databases: 2}

implied:
  - when: {workload.topology: availability-group}
    near: ["<many> node"]
    unless: ["(replica|secondary|<sync>|<async>|cluster|wsfc|distributed|ags!|groups!|third|witness)", <fci>, <linux>]
    sets: {workload.replicas: $nodes}
    because: a replica on each node
  - when: {workload.topology: availability-group, cluster.service: pacemaker}
    near: ["2 node"]
    unless: ["(config|configuration|third|three|replicas!|distributed)"]
    sets: {workload.configuration_only_replica: false}
    because: two nodes only
