# Made by `supportable policy import-dates`; import again instead of editing.
matrix: endoflife-oracle-linux.not-out
document: endoflife-oracle-linux
section: releases, releaseDate
words: "[the day on which each release came out]"
unlisted: fails
unlisted_why: An unlisted release is already available, or belongs to another product.
after_until: lapses
columns: [nodes.os.release]
rows:
  - {id: "10", nodes.os.release: "oracle-linux-10", until: "2025-06-25"}
  - {id: "9", nodes.os.release: "oracle-linux-9", until: "2022-07-05"}
  - {id: "8", nodes.os.release: "oracle-linux-8", until: "2019-07-18"}
  - {id: "7", nodes.os.release: "oracle-linux-7", until: "2014-07-22"}
  - {id: "6", nodes.os.release: "oracle-linux-6", until: "2011-02-11"}
