# The Windows that is listed only from a certain update on, until the day before that update came out. Windows Server 2025 was declared for
# CU14 and CU15 together, on the day of CU15 (exchange-2019-cu15); the row of 2013 is from its system requirements. The page has listed 2010
# on Windows Server 2012 R2 since February 2019 (commit 51b159411), the month of SP3 RU26.
matrix: exchange-matrix-2022.later-windows
document: exchange-supportability-matrix-2022
section: Supported operating system platforms
words: "[column headings: the first update with which each is supported]"
unlisted: fails
unlisted_why: Anything that no row lists is left to the other tables.
after_until: lapses
columns: [workload.release, nodes.os.release]
rows:
  - {id: 2010-on-2012-r2, workload.release: "2010", nodes.os.release: windows-server-2012-r2, until: "2019-02-11"}
  - {id: 2013-on-2012-r2, workload.release: "2013", nodes.os.release: windows-server-2012-r2, until: "2014-02-24"}
  - {id: 2016-on-2016, workload.release: "2016", nodes.os.release: windows-server-2016, until: "2016-09-19"}
  - {id: 2019-on-2022, workload.release: "2019", nodes.os.release: windows-server-2022, until: "2022-04-19"}
  - {id: 2019-on-2025, workload.release: "2019", nodes.os.release: windows-server-2025, until: "2025-02-09"}
