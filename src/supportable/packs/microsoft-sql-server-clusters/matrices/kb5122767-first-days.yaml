# A row rules a pair out up to the day before its release, or the update that it needs, came out.
# One without a release names in its id the first release that has the distribution; the others have later days of their own.
matrix: kb5122767.first-days
document: KB5122767
section: SQL Server version list tables
words: "[each build with its release date, and notes on distributions]"
unlisted: holds
unlisted_why: The table is used only for combinations in the platform table.
columns: [workload.release, nodes.os.release]
rows:
  - {id: "2017", until: "2017-10-01", listed: false}
  - {id: "2019", workload.release: sql-server-2019, until: "2019-11-03", listed: false}
  - {id: "2022", workload.release: sql-server-2022, until: "2022-11-15", listed: false}
  - {id: "2025", workload.release: sql-server-2025, until: "2025-11-17", listed: false}
  - {id: "2017-cu20", workload.release: sql-server-2017, nodes.os.release: [rhel-8, ubuntu-18.04], until: "2020-04-09", listed: false}
  - {id: "2019-cu1", nodes.os.release: rhel-8, until: "2020-01-06", listed: false}
  - {id: "2019-cu3", nodes.os.release: ubuntu-18.04, until: "2020-03-11", listed: false}
  - {id: "2019-cu10", nodes.os.release: ubuntu-20.04, until: "2021-04-05", listed: false}
  - {id: "2019-cu14", nodes.os.release: sles-15, until: "2021-11-21", listed: false}
  - {id: "2022-cu4", workload.release: sql-server-2022, nodes.os.release: sles-15, until: "2023-05-10", listed: false}
  - {id: "2022-cu10", nodes.os.release: [rhel-9, ubuntu-22.04], until: "2023-11-15", listed: false}
  - {id: "2025-cu1", nodes.os.release: [rhel-10, ubuntu-24.04], until: "2026-01-28", listed: false}
