document: exchange-manage-database-copies

applies: {workload.product: exchange-server, workload.release: {at_least: "2016"}, workload.topology: database-availability-group}

clauses:
  - id: exchange-manage-database-copies.protect-lagged-copies
    kind: statement
    says: A lagged copy that a recovery plan depends on should be one of several lagged copies, or be on RAID.
    section: Using replay lag and truncation lag options
    words: we recommend using multiple lagged copies
    stance: advice
    asked:
      - Lagged copy on JBOD
      - Is one lagged database copy enough?

  - id: exchange-manage-database-copies.suspend-before-seeding
    kind: statement
    says: A database copy is suspended before it is reseeded.
    section: Seeding a database copy
    words: you must first suspend the mailbox database copy
    stance: process
    asked:
      - Reseed a DAG database copy
      - What must I do before Update-MailboxDatabaseCopy?
