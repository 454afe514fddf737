# Made by `supportable policy import-dates`; import again instead of editing.
matrix: endoflife-oracle-linux.releases
document: endoflife-oracle-linux
section: releases
words: "[the day its support ends, as the data says]"
unlisted: unknown
unlisted_why: The data may be incomplete, so an unlisted release may still be supported.
columns: [nodes.os.release]
rows:
  - {id: "10", nodes.os.release: "oracle-linux-10", published: "2025-06-27"}
  - {id: "9", nodes.os.release: "oracle-linux-9", until: "2032-06-30", published: "2023-01-25"}
  - {id: "8", nodes.os.release: "oracle-linux-8", until: "2029-07-31", published: "2024-04-27"}
  - {id: "7", nodes.os.release: "oracle-linux-7", until: "2024-12-31", published: "2024-04-27"}
  - {id: "6", nodes.os.release: "oracle-linux-6", until: "2021-03-31", published: "2024-04-27"}
