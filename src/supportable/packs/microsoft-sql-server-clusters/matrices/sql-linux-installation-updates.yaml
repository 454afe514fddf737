# From which cumulative update on a distribution counts, by the included files of 2026-10-08; RHEL 8 with SQL Server 2019 by "What's new" of 2024-01-10.
matrix: sql-linux-installation.updates
document: sql-linux-installation
section: Supported platforms
words: "[RHEL 9 is supported starting with SQL Server 2022 CU 10]"
unlisted: holds
unlisted_why: If no update is listed, the original release is enough.
# A row without a release is about the first one that has the distribution; earlier and later ones have rows that are stricter, or none in the table of platforms.
columns: [workload.release, nodes.os.release, workload.cumulative_update]
rows:
  - {id: "2025", nodes.os.release: [rhel-10, ubuntu-24.04], workload.cumulative_update: {below: 1}, listed: false}
  - {id: "2022", workload.release: sql-server-2022, nodes.os.release: [rhel-9, ubuntu-22.04], workload.cumulative_update: {below: 10}, listed: false}
  - {id: on-sles-15, nodes.os.release: sles-15, workload.cumulative_update: {below: 4}, listed: false}
  - {id: "2019-on-rhel-8", workload.release: sql-server-2019, nodes.os.release: rhel-8, workload.cumulative_update: {below: 1}, listed: false}
  - {id: "2019-on-sles-15", workload.release: sql-server-2019, nodes.os.release: sles-15, workload.cumulative_update: {below: 14}, listed: false}
  - {id: on-ubuntu-18.04, nodes.os.release: ubuntu-18.04, workload.cumulative_update: {below: 3}, listed: false}
  - {id: "2019-on-ubuntu-20.04", workload.release: sql-server-2019, nodes.os.release: ubuntu-20.04, workload.cumulative_update: {below: 10}, listed: false}
  - {id: "2017", workload.release: sql-server-2017, nodes.os.release: [rhel-8, ubuntu-18.04], workload.cumulative_update: {below: 20}, listed: false}
