# Made by `supportable policy import-dates`; import again instead of editing.
matrix: endoflife-ubuntu.additions
document: endoflife-ubuntu
section: releases, eoes
words: "[the day on which what is sold in addition ends]"
unlisted: fails
unlisted_why: The data gives these dates only for releases that have a paid extension.
columns: [nodes.os.release]
rows:
  - {id: "26.04", nodes.os.release: "ubuntu-26.04", from: "2031-05-01", until: "2036-04-30", published: "2026-05-04"}
  - {id: "24.04", nodes.os.release: "ubuntu-24.04", from: "2029-06-01", until: "2034-05-31", published: "2025-12-27"}
  - {id: "22.04", nodes.os.release: "ubuntu-22.04", from: "2027-04-02", until: "2032-04-09", published: "2023-01-04"}
  - {id: "20.04", nodes.os.release: "ubuntu-20.04", from: "2025-06-01", until: "2030-04-02", published: "2025-03-01"}
  - {id: "18.04", nodes.os.release: "ubuntu-18.04", from: "2023-06-01", until: "2028-04-01", published: "2023-03-16"}
  - {id: "16.04-without-end", nodes.os.release: "ubuntu-16.04", from: "2021-04-03", published: "2020-11-12", withdrawn: "2023-01-04"}
  - {id: "16.04", nodes.os.release: "ubuntu-16.04", from: "2021-04-03", until: "2026-04-02", published: "2023-01-04"}
