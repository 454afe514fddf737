# The end of Extended support for each release of Windows, by service pack. For Windows Server 2008 the file names Service Pack 2 and the
# original release alone, so whatever came before Service Pack 2 is the original release. A row without an end date covers the period before
# one was published; without it, the release would count as out of support.
matrix: microsoft-lifecycle-data.windows
document: microsoft-lifecycle-data
section: releases of each product
words: "[each service pack with the day on which its support ends]"
unlisted: fails
unlisted_why: Support requires a supported service pack (fixed-policy-faq), and the files list each service pack with its end date.
columns: [nodes.os.release, nodes.os.service_pack]
rows:
  - {id: windows-server-2003-original, nodes.os.release: windows-server-2003, nodes.os.service_pack: 0, until: "2007-04-10"}
  - {id: windows-server-2003-sp1, nodes.os.release: windows-server-2003, nodes.os.service_pack: 1, until: "2009-04-14"}
  - {id: windows-server-2003-sp2, nodes.os.release: windows-server-2003, nodes.os.service_pack: 2, until: "2015-07-14"}
  - {id: windows-server-2003-r2-before-sp2, nodes.os.release: windows-server-2003-r2, nodes.os.service_pack: {at_most: 1}, until: "2009-04-14"}
  - {id: windows-server-2003-r2-sp2, nodes.os.release: windows-server-2003-r2, nodes.os.service_pack: 2, until: "2015-07-14"}
  - {id: windows-server-2008-original, nodes.os.release: windows-server-2008, nodes.os.service_pack: {at_most: 1}, until: "2011-07-12"}
  - {id: windows-server-2008-sp2, nodes.os.release: windows-server-2008, nodes.os.service_pack: 2, until: "2020-01-14"}
  - {id: windows-server-2008-r2-original, nodes.os.release: windows-server-2008-r2, nodes.os.service_pack: 0, until: "2013-04-09"}
  - {id: windows-server-2008-r2-sp1, nodes.os.release: windows-server-2008-r2, nodes.os.service_pack: 1, until: "2020-01-14"}
  - {id: windows-server-2012, nodes.os.release: windows-server-2012, until: "2023-10-10"}
  - {id: windows-server-2012-r2, nodes.os.release: windows-server-2012-r2, until: "2023-10-10"}
  - {id: windows-server-2016, nodes.os.release: windows-server-2016, until: "2027-01-12"}
  - {id: windows-server-2019, nodes.os.release: windows-server-2019, until: "2029-01-09"}
  - {id: windows-server-2022-without-end, nodes.os.release: windows-server-2022, withdrawn: "2021-08-18"}
  - {id: windows-server-2022, nodes.os.release: windows-server-2022, until: "2031-10-14", published: "2021-08-18"}
