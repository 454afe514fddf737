# Made by `supportable policy import-dates`; import again instead of editing.
matrix: endoflife-centos-stream.not-out
document: endoflife-centos-stream
section: releases, releaseDate
words: "[the day on which each release came out]"
unlisted: fails
unlisted_why: An unlisted release is already available, or belongs to another product.
after_until: lapses
columns: [nodes.os.release]
rows:
  - {id: "10", nodes.os.release: "centos-stream-10", until: "2024-12-11"}
  - {id: "9", nodes.os.release: "centos-stream-9", until: "2021-09-14"}
  - {id: "8", nodes.os.release: "centos-stream-8", until: "2019-09-23"}
