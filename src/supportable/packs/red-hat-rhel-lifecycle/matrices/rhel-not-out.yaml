# Made by `supportable policy import-dates`; import again instead of editing.
matrix: endoflife-rhel.not-out
document: endoflife-rhel
section: releases, releaseDate
words: "[the day on which each release came out]"
unlisted: fails
unlisted_why: An unlisted release is already available, or belongs to another product.
after_until: lapses
columns: [nodes.os.release]
rows:
  - {id: "10", nodes.os.release: "rhel-10", until: "2025-05-19"}
  - {id: "9", nodes.os.release: "rhel-9", until: "2022-05-17"}
  - {id: "8", nodes.os.release: "rhel-8", until: "2019-05-06"}
  - {id: "7", nodes.os.release: "rhel-7", until: "2014-06-09"}
  - {id: "6", nodes.os.release: "rhel-6", until: "2010-11-09"}
  - {id: "5", nodes.os.release: "rhel-5", until: "2007-03-14"}
