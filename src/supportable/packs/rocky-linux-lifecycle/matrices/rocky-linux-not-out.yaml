# Made by `supportable policy import-dates`; import again instead of editing.
matrix: endoflife-rocky-linux.not-out
document: endoflife-rocky-linux
section: releases, releaseDate
words: "[the day on which each release came out]"
unlisted: fails
unlisted_why: An unlisted release is already available, or belongs to another product.
after_until: lapses
columns: [nodes.os.release]
rows:
  - {id: "10", nodes.os.release: "rocky-linux-10", until: "2025-06-10"}
  - {id: "9", nodes.os.release: "rocky-linux-9", until: "2022-07-13"}
  - {id: "8", nodes.os.release: "rocky-linux-8", until: "2021-04-30"}
