# Made by `supportable policy import-dates`; import again instead of editing.
matrix: endoflife-almalinux.not-out
document: endoflife-almalinux
section: releases, releaseDate
words: "[the day on which each release came out]"
unlisted: fails
unlisted_why: An unlisted release is already available, or belongs to another product.
after_until: lapses
columns: [nodes.os.release]
rows:
  - {id: "10", nodes.os.release: "almalinux-10", until: "2025-05-26"}
  - {id: "9", nodes.os.release: "almalinux-9", until: "2022-05-25"}
  - {id: "8", nodes.os.release: "almalinux-8", until: "2021-03-29"}
