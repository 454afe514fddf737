# Which edition of SQL Server 2016 has which feature, and how much of a machine it uses.
# Web edition is left open where the cells differ between revisions of the page.
parts:
  - of: sql-server-2016-features.enterprise
    rules:
      - {uses: asynchronous-mirroring, applies: {workload.edition: {is_not: web}}, requires: {workload.edition: [enterprise, developer, enterprise-evaluation]},
        caps: not-supported, failed: "In SQL Server 2016 only Enterprise edition has asynchronous mirroring.", fix: "Use Enterprise edition."}
      - {uses: peer-to-peer-replication, applies: {workload.edition: {is_not: web}}, requires: {workload.edition: [enterprise, developer, enterprise-evaluation]},
        caps: not-supported, failed: "In SQL Server 2016 only Enterprise edition has peer-to-peer replication.", fix: "Use Enterprise edition."}
      - {uses: online-index-rebuilds, applies: {workload.edition: {is_not: web}}, requires: {workload.edition: [enterprise, developer, enterprise-evaluation]},
        caps: not-supported, failed: "In SQL Server 2016 only Enterprise edition has online index rebuilds.", fix: "Use Enterprise edition."}
      - {uses: resource-governor, applies: {workload.edition: {is_not: web}}, requires: {workload.edition: [enterprise, developer, enterprise-evaluation]},
        caps: not-supported, failed: "In SQL Server 2016 only Enterprise edition has Resource Governor.", fix: "Use Enterprise edition."}
      - {uses: tde, applies: {workload.edition: {is_not: web}}, requires: {workload.edition: [enterprise, developer, enterprise-evaluation]},
        caps: not-supported, failed: "In SQL Server 2016 only Enterprise edition has transparent data encryption.", fix: "Use Enterprise edition."}

  - of: sql-server-2016-features.standard
    rules:
      - {uses: log-shipping, applies: {workload.edition: {is_not: web}}, requires: {workload.edition: {is_not: express}},
        caps: not-supported, failed: "Express edition of SQL Server 2016 has no log shipping.", fix: "Use Standard or Enterprise edition."}
      - {uses: database-mirroring, unless_uses: mirroring-witness, applies: {workload.edition: {is_not: web}}, requires: {workload.edition: {is_not: express}},
        caps: not-supported, failed: "Express edition of SQL Server 2016 has no database mirroring, except as the witness.", fix: "Use Standard or Enterprise edition."}
      - {uses: sql-replication, unless_uses: replication-subscriber, applies: {workload.edition: {is_not: web}}, requires: {workload.edition: {is_not: express}},
        caps: not-supported, failed: "Express edition of SQL Server 2016 has no replication, except as a subscriber.", fix: "Use Standard or Enterprise edition."}
      - {uses: merge-replication, unless_uses: replication-subscriber, applies: {workload.edition: {is_not: web}}, requires: {workload.edition: {is_not: express}},
        caps: not-supported, failed: "Express edition of SQL Server 2016 has no replication, except as a subscriber.", fix: "Use Standard or Enterprise edition."}
      - {uses: backup-compression, applies: {workload.edition: {is_not: web}}, requires: {workload.edition: {is_not: express}},
        caps: not-supported, failed: "Express edition of SQL Server 2016 has no backup compression.", fix: "Use Standard or Enterprise edition."}
      - {uses: backup-encryption, applies: {workload.edition: {is_not: web}}, requires: {workload.edition: {is_not: express}},
        caps: not-supported, failed: "Express edition of SQL Server 2016 has no backup encryption.", fix: "Use Standard or Enterprise edition."}
      - {uses: sql-server-agent, applies: {workload.edition: {is_not: web}}, requires: {workload.edition: {is_not: express}},
        caps: not-supported, failed: "Express edition of SQL Server 2016 has no SQL Server Agent.", fix: "Use Standard or Enterprise edition."}
      - {id: mirroring-witness, uses: [mirroring-witness, database-mirroring], provided: Express is the witness only}
      - {uses: replication-subscriber, provided: the publisher has Standard or Enterprise edition}
      - {id: transactional-subscriber, uses: [sql-replication, replication-subscriber]}
      - {id: merge-subscriber, uses: [merge-replication, replication-subscriber]}

  - of: sql-server-2016-features.express
    rules:
      - {uses: table-partitioning}
      - {uses: data-compression}
      - {uses: in-memory-oltp}
      - {uses: database-snapshots}

  - of: sql-server-2016-features.limits
    rules:
      - {uses: database-size-gb, applies: {workload.edition: express}, requires: {uses.database-size-gb: {at_most: 10}},
        caps: not-supported, failed: "A database of SQL Server 2016 Express holds at most 10 GB.", fix: "Use Standard edition."}
      # A larger machine is supported, though the instance does not use all of it.
      - {uses: cores}
      - {id: spare-cores-of-standard, uses: cores, applies: {workload.edition: standard, uses.cores: {above: 24}}, provided: "you accept that an instance uses at most 24 cores"}
      - {id: cores-used-by-standard, uses: cores-used, applies: {workload.edition: standard}, requires: {uses.cores-used: {at_most: 24}},
        caps: not-supported, failed: "An instance of SQL Server 2016 Standard uses at most 24 cores.", fix: "Use a higher edition."}
      - {id: spare-cores-of-express, uses: cores, applies: {workload.edition: express, uses.cores: {above: 4}}, provided: "you accept that an instance uses at most 4 cores"}
      - {id: cores-used-by-express, uses: cores-used, applies: {workload.edition: express}, requires: {uses.cores-used: {at_most: 4}},
        caps: not-supported, failed: "An instance of SQL Server 2016 Express uses at most 4 cores.", fix: "Use a higher edition."}
      - {uses: cores-used, applies: {workload.edition: [enterprise, developer, enterprise-evaluation]}, provided: it is licensed by cores}
      - {uses: memory-gb}
      - {id: spare-memory-gb-of-standard, uses: memory-gb, applies: {workload.edition: standard, uses.memory-gb: {above: 128}}, provided: "you accept that an instance uses at most 128 GB for its buffer pool"}
      - {id: memory-used-gb-by-standard, uses: memory-used-gb, applies: {workload.edition: standard}, requires: {uses.memory-used-gb: {at_most: 128}},
        caps: not-supported, failed: "An instance of SQL Server 2016 Standard uses at most 128 GB for its buffer pool.", fix: "Use a higher edition."}
      - {id: spare-memory-gb-of-express, uses: memory-gb, applies: {workload.edition: express, uses.memory-gb: {above: 1}}, provided: "you accept that an instance uses at most 1,410 MB for its buffer pool"}
      - {id: memory-used-gb-by-express, uses: memory-used-gb, applies: {workload.edition: express}, requires: {uses.memory-used-gb: {at_most: 1}},
        caps: not-supported, failed: "An instance of SQL Server 2016 Express uses at most 1,410 MB for its buffer pool.", fix: "Use a higher edition."}
      - {uses: memory-used-gb, applies: {workload.edition: [enterprise, developer, enterprise-evaluation]}}
