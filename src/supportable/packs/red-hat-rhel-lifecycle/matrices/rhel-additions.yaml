# Made by `supportable policy import-dates`; import again instead of editing.
matrix: endoflife-rhel.additions
document: endoflife-rhel
section: releases, eoes
words: "[the day on which what is sold in addition ends]"
unlisted: fails
unlisted_why: The data gives these dates only for releases that have a paid extension.
columns: [nodes.os.release]
rows:
  - {id: "10-without-end", nodes.os.release: "rhel-10", from: "2035-06-01", published: "2025-05-21", withdrawn: "2026-07-08"}
  - {id: "10", nodes.os.release: "rhel-10", from: "2035-06-01", until: "2039-05-31", published: "2026-07-08"}
  - {id: "9-without-end", nodes.os.release: "rhel-9", from: "2032-06-01", published: "2022-05-19", withdrawn: "2026-07-08"}
  - {id: "9", nodes.os.release: "rhel-9", from: "2032-06-01", until: "2036-05-31", published: "2026-07-08"}
  - {id: "8-without-end", nodes.os.release: "rhel-8", from: "2029-06-01", published: "2021-08-15", withdrawn: "2026-07-08"}
  - {id: "8", nodes.os.release: "rhel-8", from: "2029-06-01", until: "2033-05-31", published: "2026-07-08"}
  - {id: "7-without-end", nodes.os.release: "rhel-7", from: "2024-07-01", published: "2021-08-15", withdrawn: "2025-07-01"}
  - {id: "7", nodes.os.release: "rhel-7", from: "2024-07-01", until: "2029-05-31", published: "2025-07-01"}
  - {id: "6", nodes.os.release: "rhel-6", from: "2020-12-01", until: "2024-06-30", published: "2021-08-15"}
  - {id: "5", nodes.os.release: "rhel-5", from: "2017-04-01", until: "2020-11-30", published: "2021-08-16"}
