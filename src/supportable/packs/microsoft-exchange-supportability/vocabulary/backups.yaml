# What Windows Server Backup can do for Exchange.
context: {workload.product: exchange-server}

terms:
  wsb: "(windows server backup|wsb)"

topics:
  wsb-remote-backup:
    name: a remote backup with Windows Server Backup
    formerly: a remote backup by Windows Server Backup
    phrases: ["remote [vss] back-up {!(share|target|destination)}", "run (remotely|from another <machine>)"]
    near: ["<wsb>"]
    matches: ["Exchange SE with Windows Server Backup, run from another server"]
  wsb-single-database-restore:
    name: restoring a single database with Windows Server Backup
    formerly: restoring a single database by Windows Server Backup
    phrases: ["restore [(only|just)] (single|one|individual) [mailbox] <database>"]
    near: ["<wsb>"]
    matches: ["Exchange SE with Windows Server Backup, can we restore a single database?"]
  wsb-folder-backup:
    name: a folder-level backup with Windows Server Backup
    formerly: a backup of folders by Windows Server Backup
    phrases: ["(only|just) [<database>] folder", "individual folder"]
    near: ["<wsb>"]
    matches: ["Exchange SE with Windows Server Backup, only the database folder"]
  wsb-recovery-database:
    name: restoring to a recovery database with Windows Server Backup
    formerly: restoring into a recovery database by Windows Server Backup
    phrases: ["restore [directly] (to|into) (recovery <database>|rdb)"]
    near: ["<wsb>"]
    matches: ["Exchange SE with Windows Server Backup, can we restore into a recovery database?"]
  wsb-bare-metal-restore:
    name: a bare metal restore with Windows Server Backup
    formerly: a bare metal restore by Windows Server Backup
    phrases: ["bare-metal (restore|recovery)"]
    near: ["<wsb>"]
    matches: ["Exchange SE with Windows Server Backup, is a bare metal restore supported?"]
