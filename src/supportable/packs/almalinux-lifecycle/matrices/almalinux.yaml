# Made by `supportable policy import-dates`; import again instead of editing.
matrix: endoflife-almalinux.releases
document: endoflife-almalinux
section: releases
words: "[the day its support ends, as the data says]"
unlisted: unknown
unlisted_why: The data may be incomplete, so an unlisted release may still be supported.
columns: [nodes.os.release]
rows:
  - {id: "10", nodes.os.release: "almalinux-10", until: "2035-05-31", published: "2025-05-28"}
  - {id: "9", nodes.os.release: "almalinux-9", until: "2032-05-31", published: "2022-05-30"}
  - {id: "8", nodes.os.release: "almalinux-8", until: "2029-05-31", published: "2026-05-27"}
