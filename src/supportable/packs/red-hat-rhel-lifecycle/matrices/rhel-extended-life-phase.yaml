# Made by `supportable policy import-dates`; import again instead of editing.
matrix: endoflife-rhel.extended-life-phase
document: endoflife-rhel
section: releases
words: "[the day its support ends, as the data says]"
unlisted: unknown
unlisted_why: The data may be incomplete, so an unlisted release may still be supported.
columns: [nodes.os.release]
rows:
  - {id: "10-without-end", nodes.os.release: "rhel-10", published: "2025-05-21", withdrawn: "2026-07-08"}
  - {id: "10", nodes.os.release: "rhel-10", until: "2039-05-31", published: "2026-07-08"}
  - {id: "9-without-end", nodes.os.release: "rhel-9", published: "2022-05-19", withdrawn: "2026-07-08"}
  - {id: "9", nodes.os.release: "rhel-9", until: "2036-05-31", published: "2026-07-08"}
  - {id: "8-without-end", nodes.os.release: "rhel-8", published: "2021-08-15", withdrawn: "2026-07-08"}
  - {id: "8", nodes.os.release: "rhel-8", until: "2033-05-31", published: "2026-07-08"}
  - {id: "7-without-end", nodes.os.release: "rhel-7", published: "2021-08-15", withdrawn: "2025-07-01"}
  - {id: "7", nodes.os.release: "rhel-7", until: "2029-05-31", published: "2025-07-01"}
  - {id: "6", nodes.os.release: "rhel-6", until: "2024-06-30", published: "2021-08-15"}
  - {id: "5", nodes.os.release: "rhel-5", until: "2020-11-30", published: "2021-08-16"}
