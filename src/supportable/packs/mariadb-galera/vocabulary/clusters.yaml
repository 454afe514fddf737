# Words about Galera Cluster, and what questions about it leave unsaid.

context: {workload.topology: galera-cluster}

terms:
  galera: "{=galera}"
  arbitrator: "[external] (garbd|garb|arbitrator|arbiter)"
  over: "[(stretch|span|spread)] [(across|over|in|between)]"
  other-vendors: "(microsoft|broadcom|canonical|red-hat|suse)"

topics:
  galera-arbitrator:
    name: an arbitrator (garbd)
    phrases: ["<arbitrator> [garbd]"]
    near: [<galera>]
    sets: {cluster.quorum_devices: 1}
    denied: {uses.no-galera-arbitrator: true}
  no-galera-arbitrator: {name: Galera without an arbitrator}
  galera-automatic-failover: {name: automatic failover under Galera, phrases: [automatic fail-over]}
  other-storage-engines:
    name: tables of other engines than InnoDB
    phrases: ["(myisam|aria|myrocks|rocksdb|non-innodb)", "memory (table|[storage] engine)", "other [storage] engine"]
    also: ["(table|[storage] engine)"]
  innodb: {name: InnoDB tables, phrases: ["[only] innodb [only]"], also: ["(table|[storage] engine)"]}
  primary-keys:
    name: a primary key on every table
    phrases: ["(has|have|with) primary key"]
    unless: ["(some|most|few|not)"]
    also: [table]
  tables-without-primary-key: {name: tables without a primary key, phrases: [<no> primary key], also: ["(replicate|table)"]}
  explicit-locks: {name: explicit locks (LOCK TABLES or GET_LOCK), phrases: [lock table, get lock]}
  galera-two-sites: {name: Galera at two sites, phrases: ["<over> two (<site>|dcs!)"], near: [<galera>], unless: [third]}
  galera-over-wan: {name: Galera across data centres, phrases: ["<over> three (<site>|dcs!)", wan], near: [<galera>]}

phrases:
  - {say: ["(wsrep|multi-master|multi-primary)"], unless: ["(mysql|percona)"], sets: {}}

implied:
  - {unless: ["(mysql|percona)"], sets: {workload.product: mariadb}, because: Galera}
  - {unless: [pacemaker], sets: {cluster.service: other}, because: Galera}
  - {near: ["{={number} {names} (<machine>|<vm>)}"], unless: [<arbitrator>], when: {workload.product: mariadb}, uses: no-galera-arbitrator, because: no arbitrator named}
  - {unless: [<other-vendors>], near: ["{=(support|can|ok|work|cluster|{number}|mariadb)}"], alone: [galera-guide.on-linux]}
  - {unless: [<other-vendors>], alone: []}
