# Made by `supportable policy import-dates`; import again instead of editing.
matrix: endoflife-centos.releases
document: endoflife-centos
section: releases
words: "[the day its support ends, as the data says]"
unlisted: unknown
unlisted_why: The data may be incomplete, so an unlisted release may still be supported.
columns: [nodes.os.release]
rows:
  - {id: "8", nodes.os.release: "centos-8", until: "2021-12-31", published: "2020-12-09"}
  - {id: "7", nodes.os.release: "centos-7", until: "2024-06-30", published: "2019-05-30"}
  - {id: "6", nodes.os.release: "centos-6", until: "2020-11-30", published: "2019-05-30"}
  - {id: "5", nodes.os.release: "centos-5", until: "2017-03-31", published: "2023-04-07"}
