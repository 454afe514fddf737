# Made by `supportable policy import-dates`; import again instead of editing.
matrix: endoflife-oracle-linux.additions
document: endoflife-oracle-linux
section: releases, eoes
words: "[the day on which what is sold in addition ends]"
unlisted: fails
unlisted_why: The data gives these dates only for releases that have a paid extension.
columns: [nodes.os.release]
rows:
  - {id: "9-without-end", nodes.os.release: "oracle-linux-9", from: "2032-07-01", published: "2023-01-25", withdrawn: "2024-04-27"}
  - {id: "9", nodes.os.release: "oracle-linux-9", from: "2032-07-01", until: "2035-06-30", published: "2024-04-27"}
  - {id: "8", nodes.os.release: "oracle-linux-8", from: "2029-08-01", until: "2032-07-31", published: "2024-04-27"}
  - {id: "7", nodes.os.release: "oracle-linux-7", from: "2025-01-01", until: "2028-06-30", published: "2024-04-27"}
  - {id: "6", nodes.os.release: "oracle-linux-6", from: "2021-04-01", until: "2024-12-31", published: "2024-04-27"}
