# Made by `supportable policy import-dates`; import again instead of editing.
matrix: endoflife-sles.additions
document: endoflife-sles
section: releases, eoes
words: "[the day on which what is sold in addition ends]"
unlisted: fails
unlisted_why: The data gives these dates only for releases that have a paid extension.
columns: [nodes.os.release, nodes.os.service_pack]
rows:
  - {id: "16.0", nodes.os.release: "sles-16", nodes.os.service_pack: 0, from: "2027-12-01", until: "2030-11-30", published: "2026-02-27"}
  - {id: "15.7", nodes.os.release: "sles-15", nodes.os.service_pack: 7, from: "2031-08-01", until: "2034-07-31", published: "2025-07-05"}
  - {id: "15.6", nodes.os.release: "sles-15", nodes.os.service_pack: 6, from: "2026-01-01", until: "2028-12-31", published: "2025-09-19"}
  - {id: "15.5", nodes.os.release: "sles-15", nodes.os.service_pack: 5, from: "2025-01-01", until: "2027-12-31", published: "2024-07-05"}
  - {id: "15.4", nodes.os.release: "sles-15", nodes.os.service_pack: 4, from: "2024-01-01", until: "2026-12-31", published: "2023-07-15"}
  - {id: "15.3", nodes.os.release: "sles-15", nodes.os.service_pack: 3, from: "2023-01-01", until: "2025-12-31", published: "2023-07-15"}
  - {id: "15.2", nodes.os.release: "sles-15", nodes.os.service_pack: 2, from: "2022-01-01", until: "2024-12-31", published: "2023-07-15"}
  - {id: "12.5", nodes.os.release: "sles-12", nodes.os.service_pack: 5, from: "2024-11-01", until: "2027-10-31", published: "2021-07-18"}
  - {id: "15.1", nodes.os.release: "sles-15", nodes.os.service_pack: 1, from: "2021-02-01", until: "2024-01-31", published: "2023-07-15"}
  - {id: "12.4", nodes.os.release: "sles-12", nodes.os.service_pack: 4, from: "2020-07-01", until: "2023-06-30", published: "2023-07-15"}
  - {id: "15.0", nodes.os.release: "sles-15", nodes.os.service_pack: 0, from: "2020-01-01", until: "2022-12-31", published: "2023-07-15"}
  - {id: "12.3", nodes.os.release: "sles-12", nodes.os.service_pack: 3, from: "2019-07-01", until: "2022-06-30", published: "2023-07-15"}
  - {id: "12.2", nodes.os.release: "sles-12", nodes.os.service_pack: 2, from: "2018-04-01", until: "2021-03-31", published: "2023-07-15"}
  - {id: "12.1", nodes.os.release: "sles-12", nodes.os.service_pack: 1, from: "2017-06-01", until: "2020-05-31", published: "2023-07-15"}
  - {id: "11.4", nodes.os.release: "sles-11", nodes.os.service_pack: 4, from: "2019-04-01", until: "2022-03-31", published: "2021-07-18"}
  - {id: "12.0", nodes.os.release: "sles-12", nodes.os.service_pack: 0, from: "2016-07-01", until: "2019-07-01", published: "2023-07-15"}
  - {id: "11.3", nodes.os.release: "sles-11", nodes.os.service_pack: 3, from: "2016-02-01", until: "2019-01-30", published: "2023-07-15"}
  - {id: "11.2", nodes.os.release: "sles-11", nodes.os.service_pack: 2, from: "2014-02-01", until: "2017-01-30", published: "2023-07-15"}
  - {id: "11.1", nodes.os.release: "sles-11", nodes.os.service_pack: 1, from: "2012-09-01", until: "2015-08-30", published: "2023-07-15"}
