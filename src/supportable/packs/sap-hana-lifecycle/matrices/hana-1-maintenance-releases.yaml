# The clause that reads it applies only to SAP HANA 1.0.
matrix: hana-1-maintenance.releases
document: hana-1-maintenance
section: The end of SAP HANA 1.0 support
words: "[out of mainstream maintenance as of 30 June 2021]"
unlisted: unknown
unlisted_why: The post covers only this release.
columns: [workload.release]
rows:
  - {id: "1.0", until: "2021-06-30"}
