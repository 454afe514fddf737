matrix: sql-server-latest-updates.mainstream
document: sql-server-latest-updates
section: releases, eoas
words: "[each release with the day on which its Mainstream support ends]"
unlisted: fails
unlisted_why: The table is used only for these releases.
columns: [workload.release]
rows:
  - {id: "2017", workload.release: sql-server-2017, until: "2022-10-11"}
  - {id: "2019", workload.release: sql-server-2019, until: "2025-02-28"}
  - {id: "2022", workload.release: sql-server-2022, until: "2028-01-11"}
  - {id: "2025", workload.release: sql-server-2025, until: "2031-01-06"}
