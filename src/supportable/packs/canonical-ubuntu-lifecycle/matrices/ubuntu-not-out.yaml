# Made by `supportable policy import-dates`; import again instead of editing.
matrix: endoflife-ubuntu.not-out
document: endoflife-ubuntu
section: releases, releaseDate
words: "[the day on which each release came out]"
unlisted: fails
unlisted_why: An unlisted release is already available, or belongs to another product.
after_until: lapses
columns: [nodes.os.release]
rows:
  - {id: "26.04", nodes.os.release: "ubuntu-26.04", until: "2026-04-22"}
  - {id: "24.04", nodes.os.release: "ubuntu-24.04", until: "2024-04-24"}
  - {id: "22.04", nodes.os.release: "ubuntu-22.04", until: "2022-04-20"}
  - {id: "20.04", nodes.os.release: "ubuntu-20.04", until: "2020-04-22"}
  - {id: "18.04", nodes.os.release: "ubuntu-18.04", until: "2018-04-25"}
  - {id: "16.04", nodes.os.release: "ubuntu-16.04", until: "2016-04-20"}
