matrix: hana-2-maintenance.stacks
document: hana-2-maintenance
section: Maintenance windows
words: "[the end of maintenance of each support package stack]"
unlisted: unknown
unlisted_why: No date was found for other stacks.
columns: [workload.service_pack]
rows:
  # Le Monde Informatique (hana-2-sps-04).
  - {id: sps-04, workload.service_pack: 4, until: "2021-06-30"}
  - {id: sps-05, workload.service_pack: 5, until: "2025-12-31"}
  - {id: sps-06, workload.service_pack: 6, until: "2023-12-31"}
  - {id: sps-07, workload.service_pack: 7, until: "2028-04-30"}
  - {id: sps-08, workload.service_pack: 8, until: "2028-11-30"}
  # They ended earlier; the source says only that they had ended by its date.
  - {id: earlier, workload.service_pack: [0, 1, 2, 3], listed: false, from: "2026-10-05", published: "2026-10-05"}
