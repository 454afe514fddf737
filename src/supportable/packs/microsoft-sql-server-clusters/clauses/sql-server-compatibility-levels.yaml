document: sql-server-compatibility-levels

applies: {workload.product: sql-server, workload.release: {at_least: sql-server-2014, at_most: sql-server-2022}}

clauses:
  - id: sql-server-compatibility-levels.range
    kind: statement
    says: "Compatibility levels range from 100 to that of the release: 120 for SQL Server 2014, 130 for 2016, 140 for 2017, 150 for 2019, 160 for 2022."
    section: Arguments
    words: "[table of supported compatibility level values]"
    asked:
      - Supported compat levels per SQL Server version?
      - Can SQL Server 2019 run a database at compatibility level 80 or 90?
      - Our legacy application needs SQL 2008 mode, can it stay at 100 on 2022?
      - What are the lowest and highest COMPATIBILITY_LEVEL values I can set?
