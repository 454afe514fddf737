# Two releases or editions of SQL Server in one question: upgrades, restores, replication, neighbours on one machine.
context: {workload.product: sql-server}

terms:
  release: "{workload.release}"
  # The source stands after the target, or before it.
  source-last: "(<release> ... (from|(taken|made|created) (on|in|with)) <release>|<release> {names} (restore|attach) <release>|secondary ~ <release> ... primary ~ <release>|<release> secondary ... <release> primary)"
  source-first: "(<release> ... (to|on|onto|into|in) [(new|old|older|newer)] [(server|instance)] [(running|of|with)] <release>|from <release> ... <release>|primary ~ <release> ... secondary ~ <release>|<release> primary ... <release> secondary)"
  carried: "(backup|bak|mdf|old|older|newer|straight|taken|made|created|primary|secondary)"
  shipping: "(log-shipping|log-ship|ship [transaction] logs)"
  changing: "(upgrade|downgrade|change|convert|switch)"
  one-machine: "(side-by-side|alongside|co-exist|coexistence|same [windows] (server|machine|box|computer|vm))"
  counted-things: "(node|replica|instance|<database>|core)"
  of-upgrades: "(skip|jump|hop|intermediate|straight|direct|directly|path|in-place|upgrade)"

topics:
  restore-from: {name: restoring a backup of, like: workload.release}
  attach-from: {name: attaching a database of, like: workload.release}
  log-shipping-from: {name: log shipping from, like: workload.release, runs_on: the source of log shipping}
  log-shipping-from-service-pack: {name: service pack of the log shipping primary, formerly: service pack of the primary of log shipping, kind: integer}
  replication-with: {name: transactional replication with, like: workload.release}
  mirroring-with: {name: database mirroring with another release, like: workload.release, runs_on: the mirroring partner}
  system-database-restore:
    name: restoring system databases on another release
    phrases: ["(system <database>|(master|model) [<database>]|msdb)"]
    near: [restore, "{=<release> ... <release>}"]
    unless: [key]
  mirrored-system-databases:
    name: mirroring a system database
    phrases: ["(system <database>|(master|model) <database>|msdb)"]
    when: {uses.database-mirroring: true, workload.topology: none}

phrases:
  - {say: ["<different> {=[sql [server]]} (version|release)"], when: {uses.database-mirroring: true, workload.topology: none}, uses: different-sql-releases}
  - say: ["(simple|bulk-logged) (recovery [model]|mode)", "recovery model [set] ~ (simple|bulk-logged)"]
    when: {uses.database-mirroring: true, workload.topology: none}
    uses: simple-recovery
  - say: ["<different> editions!", "standard [edition] (and|with) enterprise [edition]", "enterprise [edition] (and|with) standard [edition]"]
    when: {uses.database-mirroring: true, workload.topology: none}
    near: ["(between|<different>)"]
    uses: different-editions
  - {say: ["without enterprise [edition]"], sets: {workload.edition: standard}}
  - {say: ["sql [server] 12 {!<counted-things>}"], sets: {workload.product: sql-server, workload.release: sql-server-2012}}
  - {say: ["sql [server] 14 {!<counted-things>}"], sets: {workload.product: sql-server, workload.release: sql-server-2014}}
  - {say: ["sql [server] 16 {!<counted-things>}"], sets: {workload.product: sql-server, workload.release: sql-server-2016}}
  - {say: ["sql [server] 17 {!<counted-things>}"], sets: {workload.product: sql-server, workload.release: sql-server-2017}}
  - {say: ["sql [server] 19 {!<counted-things>}"], sets: {workload.product: sql-server, workload.release: sql-server-2019}}
  - {say: ["sql [server] 22 {!<counted-things>}"], sets: {workload.product: sql-server, workload.release: sql-server-2022}}
  - {say: ["sql [server] 25 {!<counted-things>}"], sets: {workload.product: sql-server, workload.release: sql-server-2025}}
  - {say: ["{=<release>} rtm", "{=<release>} no cumulative update {!(since|for|after|in)}"], near: ["{=<release>}"], sets: {workload.cumulative_update: 0}, when: {workload.release: {at_least: sql-server-2017}}, unless: [cu, "<release> ... <release>"]}

pairs:
  - {pair: workload.release, near: [<shipping>, <source-last>], keeps: first, other: {workload.release: uses.log-shipping-from, workload.service_pack: uses.log-shipping-from-service-pack}, also: [<carried>, "(migrate|migration|cut-over|dr)"]}
  - {pair: workload.release, near: [<shipping>, <source-first>], keeps: last, other: {workload.release: uses.log-shipping-from, workload.service_pack: uses.log-shipping-from-service-pack}, also: [<carried>, "(migrate|migration|cut-over|dr)"]}
  - {pair: workload.release, near: [restore, <source-last>], unless: ["(mirroring|replica)"], keeps: first, other: {workload.release: uses.restore-from}, also: [<carried>]}
  - {pair: workload.release, near: [restore, <source-first>], unless: ["(mirroring|replica)"], keeps: last, other: {workload.release: uses.restore-from}, also: [<carried>]}
  - {pair: workload.release, near: [attach, <source-last>], unless: ["(master|msdb|system)"], keeps: first, other: {workload.release: uses.attach-from}, also: [<carried>]}
  - {pair: workload.release, near: [attach, <source-first>], unless: ["(master|msdb|system)"], keeps: last, other: {workload.release: uses.attach-from}, also: [<carried>]}
  - {pair: workload.release, near: [downgrade], unless: ["(license|licensing|rights|script|bacpac|compat|compatibility)"], keeps: older, other: {workload.release: uses.attach-from}}
  - pair: workload.release
    when: {workload.topology: {is_not: availability-group}}
    near: [transactional replication]
    unless: ["(distributor|peer|upgrade)"]
    keeps: newer
    other: {workload.release: uses.replication-with}
  - pair: workload.release
    when: {uses.database-mirroring: true, workload.topology: none}
    unless: ["(upgrade|migrate|migration)"]
    keeps: newer
    other: {workload.release: uses.mirroring-with}
  - pair: workload.release
    when: {workload.topology: {is_not: availability-group}}
    near: [<one-machine>]
    unless: [<upgrade>]
    keeps: newer
    other: {workload.release: uses.beside-release}
    also: ["(named|separate|second|old|older|legacy|two)"]
  - pair: workload.release
    near: [<upgrade>]
    unless: ["(<rolling>|<one-node>|distributed|side-by-side)"]
    keeps: target
    other: {workload.release: uses.upgrade-from, workload.service_pack: uses.upgrade-from-service-pack}
    also: [<of-upgrades>]
  - pair: workload.release
    near: ["(upgrade|in-place)"]
    unless: ["(<rolling>|<one-node>|distributed|side-by-side|or)"]
    keeps: newer
    other: {workload.release: uses.upgrade-from, workload.service_pack: uses.upgrade-from-service-pack}
    also: [<of-upgrades>]
  - pair: workload.edition
    near: [<changing>]
    unless: ["(restore|migrate|migration|mirroring|<shipping>|replication)"]
    keeps: target
    other: {workload.edition: uses.upgrade-from-edition}
