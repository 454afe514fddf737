# Made by `supportable policy import-dates`; import again instead of editing.
matrix: endoflife-debian.long-term-support
document: endoflife-debian
section: releases
words: "[the day its support ends, as the data says]"
unlisted: unknown
unlisted_why: The data may be incomplete, so an unlisted release may still be supported.
columns: [nodes.os.release]
rows:
  - {id: "13", nodes.os.release: "debian-13", until: "2030-06-30", published: "2025-08-11"}
  - {id: "12", nodes.os.release: "debian-12", until: "2028-06-30", published: "2026-06-19"}
  - {id: "11-without-end", nodes.os.release: "debian-11", published: "2024-07-27", withdrawn: "2024-07-29"}
  - {id: "11", nodes.os.release: "debian-11", until: "2026-08-31", published: "2024-07-29"}
  - {id: "10", nodes.os.release: "debian-10", until: "2024-06-30", published: "2023-03-01"}
  - {id: "9", nodes.os.release: "debian-9", until: "2022-07-01", published: "2023-03-01"}
  - {id: "8", nodes.os.release: "debian-8", until: "2020-06-30", published: "2022-05-30"}
  - {id: "7", nodes.os.release: "debian-7", until: "2018-05-31", published: "2023-03-01"}
  - {id: "6", nodes.os.release: "debian-6", until: "2016-02-29", published: "2023-03-01"}
