# Phrases for upgrades and updates of clusters on SLES.

context: {nodes.os.release: {family: sles}}

terms:
  upgrading: "(upgrade|in-place|zypper migration|jump|(migrate|go) (directly|straight))"
  going-back: "(downgrade|revert|roll-back|go back)"
  offline: "(offline|directly|straight|in one (step|go)|outage|downtime|(whole|entire) cluster|shut down|stop)"
  long: "([(one|two|three|six|several|few|couple of)] month|(two|three|four|five|six|several|few|couple of) week|fortnight)"

topics:
  os-downgrade-to:
    name: downgrade of the operating system to
    like: nodes.os.release
  skipped-service-packs:
    name: service packs skipped in an upgrade
    formerly: service packs that an upgrade skips
    kind: integer
    phrases: ["skip {number} (service pack|sp)"]
    unless: [<rolling>]
    also: [upgrade]
  maintenance-mode-update:
    name: updating packages in maintenance mode
    phrases: [maintenance mode]
    near: ["(patch|update|zypper)"]
    unless: ["(stop|v-motion|live-migrate|live-migration)"]
    implies: {cluster.service: pacemaker}
    also: ["(<no> (reboot|restart)|package|non (ha|cluster))"]
  cluster-package-update:
    name: updating the kernel or the cluster packages
    formerly: updating the kernel or the packages of the cluster
    phrases: ["(update|patch) [(of|including)] (pacemaker|corosync|kernel) {!(cluster|<node>)}", "(pacemaker|corosync|kernel) [package] (update|patch)"]
    near: ["{=(maintenance mode|without stopping|while|active|online|running!)}"]
    unless: ["no (pacemaker|corosync|kernel)", "(i|we|after|first) stop", crm cluster stop]
    implies: {cluster.service: pacemaker}
    matches: ["Can I update the kernel in maintenance mode on a SLES 15 SP7 cluster?"]

phrases:
  - {say: ["skip (service pack|sp!|{nodes.os.service_pack})"], unless: [<rolling>], sets: {uses.skipped-service-packs: 1}, also: [upgrade]}
  - {say: ["skip {nodes.os.service_pack} and {nodes.os.service_pack}"], unless: [<rolling>], sets: {uses.skipped-service-packs: 2}, also: [upgrade]}
  - {say: ["{=to} (15|16|16.0) {!(<machine>|link|ring|s|second|minute|ms)}"], near: ["(<upgrading>|<rolling>)"], release_of: sles}
  # SUSE describes a rolling upgrade from one service pack to the next, and says of skipping only that it is supported.
  - say: ["<rolling> [cluster] [<upgrade>]"]
    near: ["{=(sp 1 ... sp (3|4|5|6|7)|sp 2 ... sp (4|5|6|7)|sp 3 ... sp (5|6|7)|sp 4 ... sp (6|7)|sp 5 ... sp 7)}"]
    when: {nodes.os.release: sles-15}
    unknown: true
  # SUSE allows two service packs side by side only while an upgrade lasts.
  - say: ["(for|take|last|over|wait) [(about|around)] <long>", "<long> (later|ago)", ever since, "no upgrade [is] (planned|scheduled|in sight)"]
    near: ["{=sp ... sp}"]
    sets: {cluster.rolling_upgrade: none}
  - say: ["<rolling> [cluster] [<upgrade>]"]
    near: ["{=sp ... sp}", "{=((take|last|over|wait) [(about|around)] <long>|<long> later)}"]
    sets: {cluster.rolling_upgrade: none}

pairs:
  - pair: nodes.os.release
    near: [<going-back>]
    keeps: newer
    other: {nodes.os.release: uses.os-downgrade-to}
  # A node that rejoins on another release makes a mixed cluster.
  - {pair: nodes.os.release, near: [<upgrading>, "(<rolling>|re-join)"], keeps: both, also: [one node]}
  - pair: [nodes.os.release, nodes.os.service_pack]
    near: [<upgrading>]
    unless: ["(<rolling>|<joining>|<one-node>|<going-back>|online|live|while)"]
    clustered: true
    keeps: target
    other: {nodes.os.release: uses.os-upgrade-from, nodes.os.service_pack: uses.os-upgrade-from-service-pack}
    also: [<offline>]
