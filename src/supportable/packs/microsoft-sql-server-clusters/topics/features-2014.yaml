# Which edition of SQL Server 2014 has which feature, and how much of a machine it uses.
# Web edition is left open where the cells differ between revisions of the page.
parts:
  - of: sql-server-2014-features.enterprise
    example: {workload: {product: sql-server, release: sql-server-2014}, nodes: [{os: {release: windows-server-2008}}]}
    examples:
      holds:
        - {workload: {product: sql-server, release: sql-server-2014}, nodes: [{os: {release: "windows-nt-4.0"}}, {os: {release: windows-server-2008}}]}
        - {workload: {product: sql-server, release: sql-server-2014}, nodes: [{os: {release: windows-server-2008-r2}}]}
      not-applicable:
        - {workload: {product: exchange-server}, nodes: [{os: {release: windows-server-2008}}]}
        - {workload: {product: sql-server, release: "5.5"}, nodes: [{os: {release: windows-server-2008}}]}
        - {workload: {product: sql-server, release: sql-server-2014}, nodes: [{os: {release: "windows-nt-4.0"}}]}
        - {workload: {product: sql-server, release: sql-server-2014}, nodes: [{os: {release: windows-server-2003-r2}}]}
    rules:
      - {uses: asynchronous-mirroring, applies: {workload.edition: {is_not: web}}, requires: {workload.edition: [enterprise, developer, enterprise-evaluation]},
        caps: not-supported, failed: "In SQL Server 2014, only Enterprise edition has asynchronous mirroring.", fix: "Use Enterprise edition.",
         examples: {holds: [{workload: {edition: enterprise}}, {workload: {edition: developer}}, {workload: {edition: enterprise-evaluation}}], fails: [{workload: {edition: standard}}]}}
      - {uses: peer-to-peer-replication, applies: {workload.edition: {is_not: web}}, requires: {workload.edition: [enterprise, developer, enterprise-evaluation]},
        caps: not-supported, failed: "In SQL Server 2014, only Enterprise edition has peer-to-peer replication.", fix: "Use Enterprise edition.",
         examples: {holds: [{workload: {edition: enterprise}}, {workload: {edition: developer}}, {workload: {edition: enterprise-evaluation}}], fails: [{workload: {edition: standard}}]}}
      - {uses: online-index-rebuilds, applies: {workload.edition: {is_not: web}}, requires: {workload.edition: [enterprise, developer, enterprise-evaluation]},
        caps: not-supported, failed: "In SQL Server 2014, only Enterprise edition has online index rebuilds.", fix: "Use Enterprise edition.",
         examples: {holds: [{workload: {edition: enterprise}}, {workload: {edition: developer}}, {workload: {edition: enterprise-evaluation}}], fails: [{workload: {edition: standard}}]}}
      - {uses: resource-governor, applies: {workload.edition: {is_not: web}}, requires: {workload.edition: [enterprise, developer, enterprise-evaluation]},
        caps: not-supported, failed: "In SQL Server 2014, only Enterprise edition has Resource Governor.", fix: "Use Enterprise edition.",
         examples: {holds: [{workload: {edition: enterprise}}, {workload: {edition: developer}}, {workload: {edition: enterprise-evaluation}}], fails: [{workload: {edition: standard}}]}}
      - {uses: tde, applies: {workload.edition: {is_not: web}}, requires: {workload.edition: [enterprise, developer, enterprise-evaluation]},
        caps: not-supported, failed: "In SQL Server 2014, only Enterprise edition has transparent data encryption.", fix: "Use Enterprise edition.",
         examples: {holds: [{workload: {edition: enterprise}}, {workload: {edition: developer}}, {workload: {edition: enterprise-evaluation}}], fails: [{workload: {edition: standard}}]}}
      - {uses: table-partitioning, applies: {workload.edition: {is_not: web}}, requires: {workload.edition: [enterprise, developer, enterprise-evaluation]},
        caps: not-supported, failed: "In SQL Server 2014, only Enterprise edition has partitioning.", fix: "Use Enterprise edition.",
         examples: {holds: [{workload: {edition: enterprise}}, {workload: {edition: developer}}, {workload: {edition: enterprise-evaluation}}], fails: [{workload: {edition: standard}}]}}
      - {uses: data-compression, applies: {workload.edition: {is_not: web}}, requires: {workload.edition: [enterprise, developer, enterprise-evaluation]},
        caps: not-supported, failed: "In SQL Server 2014, only Enterprise edition has data compression.", fix: "Use Enterprise edition.",
         examples: {holds: [{workload: {edition: enterprise}}, {workload: {edition: developer}}, {workload: {edition: enterprise-evaluation}}], fails: [{workload: {edition: standard}}]}}
      - {uses: in-memory-oltp, applies: {workload.edition: {is_not: web}}, requires: {workload.edition: [enterprise, developer, enterprise-evaluation]},
        caps: not-supported, failed: "In SQL Server 2014, only Enterprise edition has In-Memory OLTP.", fix: "Use Enterprise edition.",
         examples: {holds: [{workload: {edition: enterprise}}, {workload: {edition: developer}}, {workload: {edition: enterprise-evaluation}}], fails: [{workload: {edition: standard}}]}}
      - {uses: database-snapshots, applies: {workload.edition: {is_not: web}}, requires: {workload.edition: [enterprise, developer, enterprise-evaluation]},
        caps: not-supported, failed: "In SQL Server 2014, only Enterprise edition has database snapshots.", fix: "Use Enterprise edition.",
         examples: {holds: [{workload: {edition: enterprise}}, {workload: {edition: developer}}, {workload: {edition: enterprise-evaluation}}], fails: [{workload: {edition: standard}}]}}

  - of: sql-server-2014-features.standard
    example: {workload: {product: sql-server, release: sql-server-2014}, nodes: [{os: {release: windows-server-2008}}]}
    rules:
      - {uses: log-shipping, applies: {workload.edition: {is_not: web}}, requires: {workload.edition: {is_not: express}},
        caps: not-supported, failed: "SQL Server 2014 Express does not support log shipping.", fix: "Use Standard or Enterprise edition.",
         examples: {holds: [{workload: {edition: standard}}], fails: [{workload: {edition: express}}]}}
      - {uses: database-mirroring, unless_uses: mirroring-witness, applies: {workload.edition: {is_not: web}}, requires: {workload.edition: {is_not: express}},
        caps: not-supported, failed: "SQL Server 2014 Express does not support database mirroring, except as the witness.", fix: "Use Standard or Enterprise edition.",
         examples: {holds: [{workload: {edition: standard}}], fails: [{workload: {edition: express}}]}}
      - {uses: sql-replication, unless_uses: replication-subscriber, applies: {workload.edition: {is_not: web}}, requires: {workload.edition: {is_not: express}},
        caps: not-supported, failed: "SQL Server 2014 Express does not support replication, except as a subscriber.", fix: "Use Standard or Enterprise edition.",
         examples: {holds: [{workload: {edition: standard}}], fails: [{workload: {edition: express}}]}}
      - {uses: merge-replication, unless_uses: replication-subscriber, applies: {workload.edition: {is_not: web}}, requires: {workload.edition: {is_not: express}},
        caps: not-supported, failed: "SQL Server 2014 Express does not support replication, except as a subscriber.", fix: "Use Standard or Enterprise edition.",
         examples: {holds: [{workload: {edition: standard}}], fails: [{workload: {edition: express}}]}}
      - {uses: backup-compression, applies: {workload.edition: {is_not: web}}, requires: {workload.edition: {is_not: express}},
        caps: not-supported, failed: "SQL Server 2014 Express does not support backup compression.", fix: "Use Standard or Enterprise edition.",
         examples: {holds: [{workload: {edition: standard}}], fails: [{workload: {edition: express}}]}}
      - {uses: backup-encryption, applies: {workload.edition: {is_not: web}}, requires: {workload.edition: {is_not: express}},
        caps: not-supported, failed: "SQL Server 2014 Express does not support backup encryption.", fix: "Use Standard or Enterprise edition.",
         examples: {holds: [{workload: {edition: standard}}], fails: [{workload: {edition: express}}]}}
      - {uses: sql-server-agent, applies: {workload.edition: {is_not: web}}, requires: {workload.edition: {is_not: express}},
        caps: not-supported, failed: "SQL Server 2014 Express does not support SQL Server Agent.", fix: "Use Standard or Enterprise edition.",
         examples: {holds: [{workload: {edition: standard}}], fails: [{workload: {edition: express}}]}}
      - {id: mirroring-witness, uses: [mirroring-witness, database-mirroring], provided: Express is the witness only}
      - {uses: replication-subscriber, provided: the publisher runs Standard or Enterprise edition}
      - {id: transactional-subscriber, uses: [sql-replication, replication-subscriber]}
      - {id: merge-subscriber, uses: [merge-replication, replication-subscriber]}

  - of: sql-server-2014-features.limits
    example: {workload: {product: sql-server, release: sql-server-2014}, nodes: [{os: {release: windows-server-2008}}]}
    rules:
      - {uses: database-size-gb, applies: {workload.edition: express}, requires: {uses.database-size-gb: {at_most: 10}},
        caps: not-supported, failed: "A SQL Server 2014 Express database holds at most 10 GB.", fix: "Use Standard edition.",
         examples: {holds: [{uses: {database-size-gb: 0}, workload: {edition: express}}, {uses: {database-size-gb: 10}, workload: {edition: express}}], fails: [{uses: {database-size-gb: 11}, workload: {edition: express}}]}}
      # A larger machine is supported, though the instance does not use all of it.
      - {uses: cores}
      - {id: spare-cores-of-standard, uses: cores, applies: {workload.edition: standard, uses.cores: {above: 16}}, provided: "you accept that an instance uses at most 16 cores",
         examples: {holds: [{uses: {cores: 17}, workload: {edition: standard}}], not-applicable: [{uses: {cores: 17}, workload: {edition: enterprise}}, {workload: {edition: standard}, uses: {cores: 0}}, {workload: {edition: standard}, uses: {cores: 16}}]}}
      - {id: cores-used-by-standard, uses: cores-used, applies: {workload.edition: standard}, requires: {uses.cores-used: {at_most: 16}},
        caps: not-supported, failed: "A SQL Server 2014 Standard instance uses at most 16 cores.", fix: "Use a higher edition.",
         examples: {holds: [{uses: {cores-used: 0}, workload: {edition: standard}}, {uses: {cores-used: 16}, workload: {edition: standard}}], fails: [{uses: {cores-used: 17}, workload: {edition: standard}}]}}
      - {uses: memory-gb}
      - {id: spare-memory-gb-of-standard, uses: memory-gb, applies: {workload.edition: standard, uses.memory-gb: {above: 128}}, provided: "you accept that an instance uses at most 128 GB for its buffer pool",
         examples: {holds: [{uses: {memory-gb: 129}, workload: {edition: standard}}], not-applicable: [{uses: {memory-gb: 129}, workload: {edition: enterprise}}, {workload: {edition: standard}, uses: {memory-gb: 0}}, {workload: {edition: standard}, uses: {memory-gb: 128}}]}}
      - {id: memory-used-gb-by-standard, uses: memory-used-gb, applies: {workload.edition: standard}, requires: {uses.memory-used-gb: {at_most: 128}},
        caps: not-supported, failed: "A SQL Server 2014 Standard instance uses at most 128 GB for its buffer pool.", fix: "Use a higher edition.",
         examples: {holds: [{uses: {memory-used-gb: 0}, workload: {edition: standard}}, {uses: {memory-used-gb: 128}, workload: {edition: standard}}], fails: [{uses: {memory-used-gb: 129}, workload: {edition: standard}}]}}
