# Made by `supportable policy import-dates`; import again instead of editing.
matrix: endoflife-ubuntu.releases
document: endoflife-ubuntu
section: releases
words: "[the day its support ends, as the data says]"
unlisted: unknown
unlisted_why: The data may be incomplete, so an unlisted release may still be supported.
columns: [nodes.os.release]
rows:
  - {id: "26.04", nodes.os.release: "ubuntu-26.04", until: "2031-04-30", published: "2026-05-04"}
  - {id: "24.04", nodes.os.release: "ubuntu-24.04", until: "2029-05-31", published: "2025-12-27"}
  - {id: "22.04", nodes.os.release: "ubuntu-22.04", until: "2027-04-01", published: "2023-01-04"}
  - {id: "20.04", nodes.os.release: "ubuntu-20.04", until: "2025-05-31", published: "2025-03-01"}
  - {id: "18.04", nodes.os.release: "ubuntu-18.04", until: "2023-05-31", published: "2023-03-16"}
  - {id: "16.04", nodes.os.release: "ubuntu-16.04", until: "2021-04-02", published: "2020-11-12"}
