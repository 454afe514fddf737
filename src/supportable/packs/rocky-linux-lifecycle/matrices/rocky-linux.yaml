# Made by `supportable policy import-dates`; import again instead of editing.
matrix: endoflife-rocky-linux.releases
document: endoflife-rocky-linux
section: releases
words: "[the day its support ends, as the data says]"
unlisted: unknown
unlisted_why: The data may be incomplete, so an unlisted release may still be supported.
columns: [nodes.os.release]
rows:
  - {id: "10", nodes.os.release: "rocky-linux-10", until: "2035-05-31", published: "2025-06-12"}
  - {id: "9", nodes.os.release: "rocky-linux-9", until: "2032-05-31", published: "2022-07-15"}
  - {id: "8", nodes.os.release: "rocky-linux-8", until: "2029-05-31", published: "2021-11-03"}
