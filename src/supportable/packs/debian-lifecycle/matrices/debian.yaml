# Made by `supportable policy import-dates`; import again instead of editing.
matrix: endoflife-debian.releases
document: endoflife-debian
section: releases
words: "[the day its support ends, as the data says]"
unlisted: unknown
unlisted_why: The data may be incomplete, so an unlisted release may still be supported.
columns: [nodes.os.release]
rows:
  - {id: "13", nodes.os.release: "debian-13", until: "2028-08-09", published: "2025-08-11"}
  - {id: "12", nodes.os.release: "debian-12", until: "2026-07-11", published: "2026-06-19"}
  - {id: "11", nodes.os.release: "debian-11", until: "2024-08-14", published: "2024-07-27"}
  - {id: "10", nodes.os.release: "debian-10", until: "2022-09-10", published: "2023-03-01"}
  - {id: "9", nodes.os.release: "debian-9", until: "2020-07-18", published: "2023-03-01"}
  - {id: "8", nodes.os.release: "debian-8", until: "2018-06-17", published: "2022-05-30"}
  - {id: "7", nodes.os.release: "debian-7", until: "2016-04-25", published: "2023-03-01"}
  - {id: "6", nodes.os.release: "debian-6", until: "2014-05-31", published: "2023-03-01"}
