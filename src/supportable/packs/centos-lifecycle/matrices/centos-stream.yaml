# Made by `supportable policy import-dates`; import again instead of editing.
matrix: endoflife-centos-stream.releases
document: endoflife-centos-stream
section: releases
words: "[the day its support ends, as the data says]"
unlisted: unknown
unlisted_why: The data may be incomplete, so an unlisted release may still be supported.
columns: [nodes.os.release]
rows:
  - {id: "10", nodes.os.release: "centos-stream-10", until: "2030-05-31", published: "2026-07-22"}
  - {id: "9", nodes.os.release: "centos-stream-9", until: "2027-05-31", published: "2023-05-10"}
  - {id: "8", nodes.os.release: "centos-stream-8", until: "2024-05-31", published: "2023-05-10"}
