matrix: rhel-roadmap.standard
document: rhel-roadmap
section: OS_LIFECYCLE_DATES, end_date
words: "[the last day of each minor release]"
unlisted: unknown
unlisted_why: Minor releases that were planned for 2027 and later are omitted.
columns: [nodes.os.release, nodes.os.minor_release]
rows:
  - {id: "8.0", nodes.os.release: rhel-8, nodes.os.minor_release: 0, until: "2019-11-05"}
  - {id: "8.1", nodes.os.release: rhel-8, nodes.os.minor_release: 1, until: "2020-04-28"}
  - {id: "8.2", nodes.os.release: rhel-8, nodes.os.minor_release: 2, until: "2020-11-03"}
  - {id: "8.3", nodes.os.release: rhel-8, nodes.os.minor_release: 3, until: "2021-05-31"}
  - {id: "8.4", nodes.os.release: rhel-8, nodes.os.minor_release: 4, until: "2021-11-09"}
  - {id: "8.5", nodes.os.release: rhel-8, nodes.os.minor_release: 5, until: "2022-05-10"}
  - {id: "8.6", nodes.os.release: rhel-8, nodes.os.minor_release: 6, until: "2022-11-09"}
  - {id: "8.7", nodes.os.release: rhel-8, nodes.os.minor_release: 7, until: "2023-05-31"}
  - {id: "8.8", nodes.os.release: rhel-8, nodes.os.minor_release: 8, until: "2023-11-14"}
  - {id: "8.9", nodes.os.release: rhel-8, nodes.os.minor_release: 9, until: "2024-05-31"}
  - {id: "8.10", nodes.os.release: rhel-8, nodes.os.minor_release: 10, until: "2029-05-31"}
  - {id: "9.0", nodes.os.release: rhel-9, nodes.os.minor_release: 0, until: "2022-11-15"}
  - {id: "9.1", nodes.os.release: rhel-9, nodes.os.minor_release: 1, until: "2023-05-31"}
  - {id: "9.2", nodes.os.release: rhel-9, nodes.os.minor_release: 2, until: "2023-11-07"}
  - {id: "9.3", nodes.os.release: rhel-9, nodes.os.minor_release: 3, until: "2024-04-30"}
  - {id: "9.4", nodes.os.release: rhel-9, nodes.os.minor_release: 4, until: "2024-11-12"}
  - {id: "9.5", nodes.os.release: rhel-9, nodes.os.minor_release: 5, until: "2025-05-15"}
  - {id: "9.6", nodes.os.release: rhel-9, nodes.os.minor_release: 6, until: "2025-11-01"}
  - {id: "9.7", nodes.os.release: rhel-9, nodes.os.minor_release: 7, until: "2026-05-15"}
  - {id: "9.8", nodes.os.release: rhel-9, nodes.os.minor_release: 8, until: "2026-11-15"}
  - {id: "9.9", nodes.os.release: rhel-9, nodes.os.minor_release: 9, until: "2027-05-15"}
  - {id: "10.0", nodes.os.release: rhel-10, nodes.os.minor_release: 0, until: "2025-11-15"}
  - {id: "10.1", nodes.os.release: rhel-10, nodes.os.minor_release: 1, until: "2026-05-15"}
  - {id: "10.2", nodes.os.release: rhel-10, nodes.os.minor_release: 2, until: "2026-11-15"}
  - {id: "10.3", nodes.os.release: rhel-10, nodes.os.minor_release: 3, until: "2027-05-15"}
