# Mailbox databases, their copies, and the editions that limit them.
context: {workload.product: exchange-server}

terms:
  dag: "{names} {=(dag|database availability group)}"
  member: "{names} [mailbox] (server|member|node)"
  databases: "[mounted] [mailbox] <database> [copy]"
  path: "(drive letter|[(<database>|edb|log|file|folder|mount-point)] [and log] path)"
  lag: "(lag|replay-lag-time|replay lag [time]|replaylag)"
  lagging: "(<lag>|delay|behind|third|fourth|copy|[protect] [(against|from)] [logical] corruption|set)"
  changing: "(upgrade|down-grade|change|convert|switch)"

topics:
  different-copy-paths:
    name: database copies with different paths
    formerly: copies of a database under different paths
    phrases: ["(<different>|another|other) <path>"]
    near: ["(copy|dag)"]
    unless: ["(logs!|install|(each|every|per) <database>)"]
    implies: {workload.topology: database-availability-group}
  same-copy-paths:
    name: database copies with the same path
    formerly: copies of a database under the same path
    phrases: ["(same|identical) <path>"]
    near: ["(all|every|each|both) ... (<machine>|copy)"]
    implies: {workload.topology: database-availability-group}
  two-copies-on-one-server:
    name: two copies of a database on one server
    phrases: ["(2|both|multiple|second|active and passive) [<database>] copy [of [(same|one|each)] {names} [mailbox] <database>] [be] on (same|one|single) <member>"]
    unless: ["(different <database>|other|third)"]
    implies: {workload.topology: database-availability-group}
    matches: ["Can Exchange SE keep two copies of the same database on one server?"]
  copies-on-separate-members:
    name: copies of a database on different members
    phrases: ["{=copy ... (on|across|over)} [{number}] (different|separate) {=<member>}"]
    unless: ["(another|different) <dag>"]
    implies: {workload.topology: database-availability-group}
  copy-outside-dag:
    name: a copy of a database outside its DAG
    phrases: ["(replicate|replication|copy) ... (between (2|different)|(to|in|of) (another|different)|outside [of]) <dag>"]
    unless: ["(<witness>|move|remove)"]
  several-ad-sites:
    name: nodes in several Active Directory sites
    phrases: ["(2|different|multiple|separate|another) [(different|separate)] (ad|active directory) site"]
    when: {workload.topology: database-availability-group}
  lagged-copy:
    name: a lagged database copy
    phrases: ["lagged! [<database>] [copy]"]
    unless: ["(month|year|quarter)"]
    implies: {workload.topology: database-availability-group}
    also: [<lagging>]
  replay-lag-days:
    name: replay lag of a database copy in days
    kind: integer
    phrases: ["{days} {=<lagging>}", "{=(<lag>|delay) [<database>] [copy] [(of|by|set)] ~} {days}", "{=<lag> ~} {number} 00 00"]
    near: [<lag>]
    unless: ["(retention|safety|truncation)"]
    implies: {workload.topology: database-availability-group}
    also: [<lagging>]
    matches: [Exchange SE database copy lagged by 2 weeks]
  passive-copy-backup:
    name: backups of a passive database copy
    phrases: ["back-up [(from|of)] ~ passive [<database>] copy"]
    implies: {workload.topology: database-availability-group}

phrases:
  - {say: ["{=<lag> ...} {days} and {days}"], sets: {uses.replay-lag-days: $1 + $2}, implies: {workload.topology: database-availability-group}}
  - say: ["{=<lag> ...} (by|of|for) month", "month {=(lag|delay)}"]
    near: [<lag>]
    unless: ["{number} month"]
    sets: {uses.replay-lag-days: 30}
    implies: {workload.topology: database-availability-group}
    also: [<lagging>]

  # Only a DAG has several copies of a database, and these commands.
  - say: ["{number} [(highly available|ha)] [<database>] copies! [(per|of (each|every)) <database>]"]
    when: {not: {workload.release: {at_most: "2007"}}}
    unless: ["(stand-alone|single server|shadow|back-up)"]
    sets: {workload.database_copies: $1, workload.fewest_database_copies: $1}
    implies: {workload.topology: database-availability-group}
  - say: ["(passive|second|third|fourth|other|every|<database>) copy"]
    when: {not: {workload.release: {at_most: "2007"}}}
    unless: ["(stand-alone|shadow|back-up|license)"]
    implies: {workload.topology: database-availability-group}

  # What one server mounts are copies of different databases.
  - say:
      - "{number} <databases> [mounted] (per|on (each|every)) <member>"
      - "(each|every) <member> [(will|would)] (hold|host|has|have|mount) {number} <databases> {!of}"
      - "mount {number} <databases>"
      - "{number} (mounted [mailbox] <database>|[mailbox] <database> mounted)"
    unless: ["(in total|across|together)"]
    sets: {nodes.mounted_databases: $1}
    also: ["(mount|(plus|and) [one] recovery database)"]
  - {say: ["{number} [mailbox] <database> {!(copy|per)}"], when: {workload.topology: none}, clustered: false, sets: {nodes.mounted_databases: $1}}
  - say: ["{number} active [<databases>] (and|plus) {number} passive [<databases>]"]
    near: ["(each|every|per) <member>"]
    unless: ["passive <machine>"]
    sets: {nodes.mounted_databases: $1 + $2}
    also: [mount]
  - {say: ["{number} <database> (per|in [(one|each)]) storage group"], sets: {workload.databases_per_storage_group: $1}}

  - say: ["(trial|evaluation) [edition] {=to {names} {workload.edition}}"]
    near: [<changing>]
    sets: {uses.upgrade-from-edition: standard-evaluation}
    also: ["(in-place|(product|license) key)"]

pairs:
  - pair: workload.edition
    near: [<changing>]
    unless: ["(restore|migrate|migration)"]
    keeps: target
    other: {workload.edition: uses.upgrade-from-edition}
    also: ["(in-place|(product|license) key)"]
