# Made by `supportable policy import-dates`; import again instead of editing.
matrix: endoflife-debian.not-out
document: endoflife-debian
section: releases, releaseDate
words: "[the day on which each release came out]"
unlisted: fails
unlisted_why: An unlisted release is already available, or belongs to another product.
after_until: lapses
columns: [nodes.os.release]
rows:
  - {id: "13", nodes.os.release: "debian-13", until: "2025-08-08"}
  - {id: "12", nodes.os.release: "debian-12", until: "2023-06-09"}
  - {id: "11", nodes.os.release: "debian-11", until: "2021-08-13"}
  - {id: "10", nodes.os.release: "debian-10", until: "2019-07-05"}
  - {id: "9", nodes.os.release: "debian-9", until: "2017-06-16"}
  - {id: "8", nodes.os.release: "debian-8", until: "2015-04-24"}
  - {id: "7", nodes.os.release: "debian-7", until: "2013-05-03"}
  - {id: "6", nodes.os.release: "debian-6", until: "2011-02-05"}
