matrix: rhel-roadmap.update-services-for-sap
document: rhel-roadmap
section: OS_LIFECYCLE_DATES, end_date_e4s
words: "[the last day of each minor release]"
unlisted: unknown
unlisted_why: Minor releases that were planned for 2027 and later are omitted.
columns: [nodes.os.release, nodes.os.minor_release]
rows:
  - {id: "8.1", nodes.os.release: rhel-8, nodes.os.minor_release: 1, until: "2023-11-30"}
  - {id: "8.2", nodes.os.release: rhel-8, nodes.os.minor_release: 2, until: "2024-04-30"}
  - {id: "8.4", nodes.os.release: rhel-8, nodes.os.minor_release: 4, until: "2025-05-31"}
  - {id: "8.6", nodes.os.release: rhel-8, nodes.os.minor_release: 6, until: "2026-05-31"}
  - {id: "8.8", nodes.os.release: rhel-8, nodes.os.minor_release: 8, until: "2027-05-31"}
  - {id: "9.0", nodes.os.release: rhel-9, nodes.os.minor_release: 0, until: "2026-05-31"}
  - {id: "9.2", nodes.os.release: rhel-9, nodes.os.minor_release: 2, until: "2027-05-31"}
  - {id: "9.4", nodes.os.release: rhel-9, nodes.os.minor_release: 4, until: "2028-04-30"}
  - {id: "9.6", nodes.os.release: rhel-9, nodes.os.minor_release: 6, until: "2029-05-30"}
  - {id: "9.8", nodes.os.release: rhel-9, nodes.os.minor_release: 8, until: "2030-05-30"}
  - {id: "10.0", nodes.os.release: rhel-10, nodes.os.minor_release: 0, until: "2029-05-31"}
  - {id: "10.2", nodes.os.release: rhel-10, nodes.os.minor_release: 2, until: "2030-05-31"}
