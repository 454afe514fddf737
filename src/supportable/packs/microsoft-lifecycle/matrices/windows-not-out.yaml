# Each release of Windows Server, until the day before its support began. The date for 2025 is from endoflife.date.
matrix: microsoft-lifecycle-data.windows-not-out
document: microsoft-lifecycle-data
section: releases of each product
words: "[each product with the day on which its support starts]"
unlisted: fails
unlisted_why: An unlisted release is already available, or belongs to another product.
after_until: lapses
columns: [nodes.os.release]
rows:
  - {id: windows-server-2003, nodes.os.release: windows-server-2003, until: "2003-05-27"}
  - {id: windows-server-2003-r2, nodes.os.release: windows-server-2003-r2, until: "2006-03-04"}
  - {id: windows-server-2008, nodes.os.release: windows-server-2008, until: "2008-05-05"}
  - {id: windows-server-2008-r2, nodes.os.release: windows-server-2008-r2, until: "2009-10-21"}
  - {id: windows-server-2012, nodes.os.release: windows-server-2012, until: "2012-10-29"}
  - {id: windows-server-2012-r2, nodes.os.release: windows-server-2012-r2, until: "2013-11-24"}
  - {id: windows-server-2016, nodes.os.release: windows-server-2016, until: "2016-10-14"}
  - {id: windows-server-2019, nodes.os.release: windows-server-2019, until: "2018-11-12"}
  - {id: windows-server-2022, nodes.os.release: windows-server-2022, until: "2021-08-17"}
  - {id: windows-server-2025, nodes.os.release: windows-server-2025, until: "2024-10-31"}
  # It was not announced before its life cycle was published.
  - {id: windows-server-2022-unpublished, nodes.os.release: windows-server-2022, from: "2021-08-18", withdrawn: "2021-08-18"}
  - {id: windows-server-2025-unpublished, nodes.os.release: windows-server-2025, from: "2024-11-01", withdrawn: "2024-11-01"}
