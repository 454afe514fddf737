# Vendor-neutral idioms, counts and filler words.

terms:
  kind: "(physical|virtual|cluster|mailbox|new|fresh|spare|identical|bare-metal|certified|validated|file|full|small|existing|production|failover|domain-joined|workgroup|ordinary|plain|dedicated|server)"
  counted: "{names} [{=<kind>}] {names} [{=<kind>}] {names}"
  really: "[(really|still|even|actually)]"
  place: "({town}|[(one|other|another|first|second|main|primary|secondary|dr)] <site>|other|another|hq|dr)"
  there: "[<machine>] [(is|are)] (in|at) <place>"
  # "One node" counts the nodes only at the end of its clause. Otherwise it singles one out: "one node is down".
  just-one: "(,|with) [(only|just)] one! [single] <machine> {!{word}}"
  one-of-several: "(each|every|per|other|another|second|then)"
  grow: "(grow|expand|extend|scale|go|come|increase|bring|take|shrink|reduce)"

phrases:
  # "Do I need a witness?" asks about a cluster without one, "must they be the same?" about different ones.
  - say:
      - "(do|does|will|would) (i|we|you|one) <really> (need|have to (use|have|configure)) {!to}"
      - "{=(do|does) ...} <really> (need|require) {!to}"
      - "is {!not} {!... or is} ... <really> (required!|mandatory|necessary|needed!|optional)"
      - "(do|does|did|have|has) not (have|use|need {!to}|buy|bought|purchase|pay for|paid for|got)"
      - "[have] never (configured|set up|been through|added|ran|run|bought|done|use|take)"
      - "(decided against|no longer (use|have|take)|stopped (using|taking)|get rid of|omit|leave out)"
    # "Do I need a support contract?" asks about dealings with a vendor, and takes nothing away from the system.
    unless: ["(same|identical|matching)", "(i|we) need to", "(need|require|is) [(own|separate)] [(support|maintenance)] (contract|agreement|relationship)"]
    reads_as: without
  - say: ["((do|does) (i|we|you|one) <really> (need|have) to|must (i|we|you|one)) (use|have|configure|enable|set up)"]
    unless: ["(same|identical|matching)"]
    reads_as: without
  - say: ["{=(must|(have|need) to|need|require|necessary|required|mandatory) ...} [exactly] [exact] (same|identical|matching)"]
    near: ["(do|does|must|is it)"]
    reads_as: different
  - {say: ["{=(can|may|could) (i|we)} not [(have|use|run|go|grow)] (more than|beyond) {number}"], reads_as: $1 + 1}
  - {say: ["(more than|beyond|mehr als) {number}"], unless: ["(no|not|never) [(have|need|use|run|go|grow)] (more than|beyond)", "beyond {year}"], reads_as: $1 + 1}
  - {say: ["(no|not|never) [(have|need|use|run|go|grow)] (more than|beyond) {number}"], reads_as: $1}
  - {say: ["or ((do|does|will|would) ... (need|have to)|(must|should) (i|we|it|they)|only|just|is it only)"], cue: skips-clause}
  - {say: ["(double|act|serve) as"], reads_as: be}
  - {say: ["pair of {={names} (<machine>|<vm>)}"], reads_as: "2"}

  - say:
      - <no>
      - "(neither|nor|disable|deactivate|skip|avoid|forgo|abandon|decline|cancel|zero|(turn|switch) off) [(using|any)]"
    cue: denies-next
  - say:
      - "[(is|are|was|set to|to|being|has been|ist|sind)] [(turned|switched)] (off|false|disabled|deactivated|deaktiviert|ausgeschaltet|abgeschaltet)"
      - "[(is|are|was|ist)] (not|nicht) (enabled|used|configured|active|in use|aktiv|aktiviert|konfiguriert|genutzt|eingerichtet)"
      - "(is|are) ((never|no longer) (used!|taken|in use)|(forbidden|banned!|prohibited!) (here|by [company] policy))"
      - "(no|nein|aus|0) {=,}"
    cue: denies-previous
  - {say: ["(to|onto|into|auf|nach) [new]", "{=(replace|swap) ...} (with|by|for) [new]"], cue: towards}
  - {say: ["(or|and) (later|newer|higher|above|up {!to})", onward], cue: or-later}
  - {say: ["(or|and) (older|earlier|lower|below)"], cue: or-earlier}
  - say: ["(which|what|welche|welcher|welches) [(is|are)] [supported] [server] {=(version|release|os|operating|betriebssystem|platform|linux|{workload.product}|{nodes.os.release})}"]
    cue: which
  - say:
      - "(end of (life|support)|eol|eos|life-cycle) [date]"
      - "(how [much] (long|longer)|end [date]|expire|wie lange|maintained!|error correction|(general|vendor|community) support)"
      - "(still|until when|currently|(in|under) [premier] support|any-more|out of support|noch)"
      - "((last day|last date) of support|retirement date|support (until|date|period)|wann endet|bis wann|supportende)"
    cue: end-of-support
  # In a question for the date, the "end" beside an offer does not say that it was cancelled.
  - say: ["when (does|do|did|will|is|was)"]
    near: ["when ... (end|expire|retire|no longer|run out|unsupported|lose support|stop [(get|receive|be)] (support|update|patch))"]
    cue: end-of-support
    sets: {}
  - say: ["(end [of (life|support)] date|eol [date])"]
    near: ["(end [of (life|support)] date|eol)"]
    unless: ["(was|has|had|pass|past|over|reach|went)"]
    cue: end-of-support
    sets: {}
  # As the subject of such a question, a phase is no purchase.
  - say: ["(when (does|did|will)|end of) {names} extended {=support}", "extended {=support end date}"]
    unless: ["(db2|oracle)"]
    cue: end-of-support
    sets: {}
  - say: ["(how many|(max|maximum) [number of]) [cluster] <machine>", node limit, wie viele knoten]
    unless: ["(need|minimum|least|require|without)"]
    cue: most-nodes
    sets: {}
  - say:
      - "(cluster|ha|high-availability|highly available|fail-over|hochverfügbar|hochverfügbarkeit|knoten|replica|members! {!of}|witness|quorum)"
      - "(share|shared) (disk|lun)"
      - "(rolling (upgrade|update)|(how many|max|maximum) ... <machine>)"
    cue: cluster
  # As with `nodes: 1` in a file, a single node is a single server, unless other words show a cluster.
  - {say: [node], unless: ["(single|{!one!} 1) node", <just-one>], cue: cluster}
  - {say: [node], near: [<just-one>, <one-of-several>], cue: cluster}

  - {say: ["{!one!} {number} [x] <counted> <machine> {!{year}}"], sets: {nodes: $1}}
  - {say: ["{!one!} {number} [x] <counted> <vm>"], sets: {nodes: $1, nodes.virtual: true}, weak: true}
  - {say: ["{!one!} {number} {!... clusters!} {={nodes.os.release} ... (<machine>|<vm>|instance)}"], sets: {nodes: $1}, weak: true}
  - {say: ["{number} x {={nodes.os.release}}", "{number} [x] {=(dell|hpe|lenovo|fujitsu)}"], sets: {nodes: $1}, weak: true}
  - {say: ["{number} x {=...} and {number} x", "{number} <node> (and|plus) {number} <node>"], sets: {nodes: $1 + $2}}
  - say: ["{number} <counted> <machine> <there> (,|[,] and|plus) {number} <there>"]
    sets: {nodes.in_the_end: $1 + $2, cluster.geographically_dispersed: true}
  - say: ["{number} <counted> <machine> <there> , {number} <there> [,] and {number} <there>"]
    sets: {nodes.in_the_end: $1 + $2 + $3, cluster.geographically_dispersed: true}
  - {say: ["single (node|machine|member)", "one node {={names} cluster}"], sets: {nodes: 1}}
  - {say: [<just-one>], unless: [<one-of-several>], sets: {nodes: 1}}
  - {say: ["{ordinal} [cluster] <node>"], near: [<joining>], sets: {nodes.in_the_end: $1}}
  - {say: ["<grow> [(it|out|up|down|cluster)] to {number} [<machine>]", "from {=...} to {number} <machine>", "{number} [<machine>] in total"], clustered: true, sets: {nodes.in_the_end: $1}}
  - {say: ["from {number} [<machine>] to {number} [<machine>]"], near: [<grow>, <machine>], sets: {nodes.in_the_end: $2}}
  - {say: ["{=add} {number} (more|additional|extra|new) [<machine>] {!<disk>}", "{number} (more|additional|extra) <machine>"], sets: {nodes.added: $1}}
  - {say: ["{=add} another (one|<machine>)"], sets: {nodes.added: 1}}
  - say: ["{number} <counted> <machine> (per|(in|at|on) each [of]) {number} <site>", "{number} <counted> <machine> (per|(in|at|on) each) <site> ~ {number} <site>"]
    sets: {nodes.in_the_end: $1 * $2, cluster.geographically_dispersed: true}
  - {say: ["{number} <counted> <machine> (per|(in|at|on) (each|every)) <site>"], sets: {nodes.in_the_end: $1 * 2, cluster.geographically_dispersed: true}}

  - {say: ["{=from {nodes.hypervisor_version} to} {version} {!<machine>}"], sets: {nodes.hypervisor_version: $2}}

  # Words that would otherwise be read as the start or a modifier of an adjacent name.
  - {say: [before, until, as, "on-prem", on-premises], sets: {}}

implied:
  - {clustered: false, when: {workload.topology: none, cluster.service: none}, sets: {cluster.service: none, workload.topology: none}, because: no cluster named}
  - {when: {nodes.live_migration: true, nodes.hypervisor: {present: true}}, sets: {nodes.cloud: none}, because: no cloud named}
  - when: {nodes.hypervisor: {present: true}}
    near: ["{=(on-prem|on-premises)}"]
    unless: ["(cloud|{nodes.cloud=azure}|{nodes.cloud=aws}|(not|from) (on-prem|on-premises))"]
    sets: {nodes.cloud: none}
    because: on premises

pairs:
  - {pair: [nodes.os.release, nodes.os.service_pack, nodes.os.minor_release, nodes.os.architecture, nodes.hypervisor_version], keeps: both, clustered: true, near: ["(<rolling>|<joining>|<one-node>|same {names} (cluster|{workload.topology}))"], also: ["(temporary|temporarily|together|upgrade|different|other|another)"]}
  - {pair: workload.release, keeps: both, clustered: true, other: {workload.release: nodes.workload_release, workload.service_pack: nodes.workload_service_pack}, near: ["(<rolling>|<joining>|<one-node>|(same|one) {workload.topology})"], also: ["(temporary|temporarily|together|different|other|another|same)"]}
  # "Service Pack 2" is taken for the application's, but may be the operating system's. So two of those stay unread.
  - {pair: workload.service_pack, keeps: both, clustered: true, other: {workload.service_pack: nodes.workload_service_pack}, unless: [service pack], near: ["(<rolling>|<joining>|<one-node>|(same|one) {workload.topology})"], also: ["(temporary|temporarily|together|different|other|another|same)"]}
  - {pair: nodes.domain, keeps: both, unless: ["(move|migrate|migration|rename|change)"], also: ["(one [<machine>]|other)"]}
  # A live migration or a switchover stays inside one cluster, so what it leaves remains part of the system.
  - pair: any
    keeps: target
    near: ["(move|migrate|migration|switch|change|shift|go|went|re-host|re-platform|replace|swap|convert)"]
    unless: ["(live-migrate|live-migration|switch-over) ... from"]
  - {pair: [nodes.os.release, nodes.os.service_pack, nodes.os.minor_release, nodes.os.architecture], keeps: both, clustered: true, near: ["(and|und|plus)"], unless: [<upgrade>, "{nodes.os.release} ... (and|und) ... (distributed|clusters!)"]}
  # The system described earlier is not replaced if the question compares with it, or is about one of its nodes.
  - pair: any
    keeps: asked
    unless:
      - "(<joining>|<upgrade>|co-exist|<one-node>)"
      - "(like {!(to|know)}|than|as (on|in|with)|minimum|or (is|are|without))"
      - "(can|may|could) [one] (node!|member!|replica!)"
