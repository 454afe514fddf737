# Made by `supportable policy import-dates`; import again instead of editing.
matrix: endoflife-centos.not-out
document: endoflife-centos
section: releases, releaseDate
words: "[the day on which each release came out]"
unlisted: fails
unlisted_why: An unlisted release is already available, or belongs to another product.
after_until: lapses
columns: [nodes.os.release]
rows:
  - {id: "8", nodes.os.release: "centos-8", until: "2019-09-23"}
  - {id: "7", nodes.os.release: "centos-7", until: "2014-07-06"}
  - {id: "6", nodes.os.release: "centos-6", until: "2011-07-09"}
  - {id: "5", nodes.os.release: "centos-5", until: "2007-04-11"}
