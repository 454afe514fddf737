# The end of Mainstream support for each release of Windows. A row without an end date covers the period before one was published; without
# it, the release would count as out of support.
matrix: microsoft-lifecycle-data.windows-mainstream
document: microsoft-lifecycle-data
section: supportDates of each product
words: "[each product with the day on which its Mainstream support ends]"
unlisted: fails
unlisted_why: The table is used only for these releases.
columns: [nodes.os.release]
rows:
  - {id: windows-server-2003, nodes.os.release: windows-server-2003, until: "2010-07-13"}
  - {id: windows-server-2003-r2, nodes.os.release: windows-server-2003-r2, until: "2010-07-13"}
  - {id: windows-server-2008, nodes.os.release: windows-server-2008, until: "2015-01-13"}
  - {id: windows-server-2008-r2, nodes.os.release: windows-server-2008-r2, until: "2015-01-13"}
  - {id: windows-server-2012, nodes.os.release: windows-server-2012, until: "2018-10-09"}
  - {id: windows-server-2012-r2, nodes.os.release: windows-server-2012-r2, until: "2018-10-09"}
  - {id: windows-server-2016, nodes.os.release: windows-server-2016, until: "2022-01-11"}
  - {id: windows-server-2019, nodes.os.release: windows-server-2019, until: "2024-01-09"}
  - {id: windows-server-2022-without-end, nodes.os.release: windows-server-2022, withdrawn: "2021-08-18"}
  - {id: windows-server-2022, nodes.os.release: windows-server-2022, until: "2026-10-13", published: "2021-08-18"}
