matrix: rhel-roadmap.planned
document: rhel-roadmap
section: OS_LIFECYCLE_DATES, start_date
words: "[the day for which each minor release is planned]"
unlisted: fails
unlisted_why: Minor releases that were planned for 2026 and earlier are assumed to be released.
after_until: lapses
columns: [nodes.os.release, nodes.os.minor_release]
rows:
  - {id: "9.10", nodes.os.release: rhel-9, nodes.os.minor_release: 10, until: "2027-04-30"}
  - {id: "10.4", nodes.os.release: rhel-10, nodes.os.minor_release: 4, until: "2027-04-30"}
  - {id: "10.5", nodes.os.release: rhel-10, nodes.os.minor_release: 5, until: "2027-10-31"}
  - {id: "10.6", nodes.os.release: rhel-10, nodes.os.minor_release: 6, until: "2028-04-30"}
  - {id: "10.7", nodes.os.release: rhel-10, nodes.os.minor_release: 7, until: "2028-10-31"}
  - {id: "10.8", nodes.os.release: rhel-10, nodes.os.minor_release: 8, until: "2029-04-30"}
  - {id: "10.9", nodes.os.release: rhel-10, nodes.os.minor_release: 9, until: "2029-10-31"}
  - {id: "10.10", nodes.os.release: rhel-10, nodes.os.minor_release: 10, until: "2030-04-30"}
