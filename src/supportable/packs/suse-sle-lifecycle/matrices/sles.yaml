# Made by `supportable policy import-dates`; import again instead of editing.
matrix: endoflife-sles.releases
document: endoflife-sles
section: releases
words: "[the day its support ends, as the data says]"
unlisted: unknown
unlisted_why: The data may be incomplete, so an unlisted release may still be supported.
columns: [nodes.os.release, nodes.os.service_pack]
rows:
  - {id: "16.0", nodes.os.release: "sles-16", nodes.os.service_pack: 0, until: "2027-11-30", published: "2026-02-27"}
  - {id: "15.7", nodes.os.release: "sles-15", nodes.os.service_pack: 7, until: "2031-07-31", published: "2025-07-05"}
  - {id: "15.6", nodes.os.release: "sles-15", nodes.os.service_pack: 6, until: "2025-12-31", published: "2025-09-19"}
  - {id: "15.5", nodes.os.release: "sles-15", nodes.os.service_pack: 5, until: "2024-12-31", published: "2024-07-05"}
  - {id: "15.4", nodes.os.release: "sles-15", nodes.os.service_pack: 4, until: "2023-12-31", published: "2023-07-15"}
  - {id: "15.3", nodes.os.release: "sles-15", nodes.os.service_pack: 3, until: "2022-12-31", published: "2023-07-15"}
  - {id: "15.2", nodes.os.release: "sles-15", nodes.os.service_pack: 2, until: "2021-12-31", published: "2023-07-15"}
  - {id: "12.5", nodes.os.release: "sles-12", nodes.os.service_pack: 5, until: "2024-10-31", published: "2021-07-18"}
  - {id: "15.1", nodes.os.release: "sles-15", nodes.os.service_pack: 1, until: "2021-01-31", published: "2023-07-15"}
  - {id: "12.4", nodes.os.release: "sles-12", nodes.os.service_pack: 4, until: "2020-06-30", published: "2023-07-15"}
  - {id: "15.0", nodes.os.release: "sles-15", nodes.os.service_pack: 0, until: "2019-12-31", published: "2023-07-15"}
  - {id: "12.3", nodes.os.release: "sles-12", nodes.os.service_pack: 3, until: "2019-06-30", published: "2023-07-15"}
  - {id: "12.2", nodes.os.release: "sles-12", nodes.os.service_pack: 2, until: "2018-03-31", published: "2023-07-15"}
  - {id: "12.1", nodes.os.release: "sles-12", nodes.os.service_pack: 1, until: "2017-05-31", published: "2023-07-15"}
  - {id: "11.4", nodes.os.release: "sles-11", nodes.os.service_pack: 4, until: "2019-03-31", published: "2021-07-18"}
  - {id: "12.0", nodes.os.release: "sles-12", nodes.os.service_pack: 0, until: "2016-06-30", published: "2023-07-15"}
  - {id: "11.3", nodes.os.release: "sles-11", nodes.os.service_pack: 3, until: "2016-01-31", published: "2023-07-15"}
  - {id: "11.2", nodes.os.release: "sles-11", nodes.os.service_pack: 2, until: "2014-01-31", published: "2023-07-15"}
  - {id: "11.1", nodes.os.release: "sles-11", nodes.os.service_pack: 1, until: "2012-08-31", published: "2023-07-15"}
  - {id: "11.0", nodes.os.release: "sles-11", nodes.os.service_pack: 0, until: "2010-12-31", published: "2023-07-15"}
  - {id: "sles-12-whole", nodes.os.release: "sles-12", from: "2024-11-01", published: "2021-07-18", listed: false}
  - {id: "sles-11-whole", nodes.os.release: "sles-11", from: "2019-04-01", published: "2021-07-18", listed: false}
