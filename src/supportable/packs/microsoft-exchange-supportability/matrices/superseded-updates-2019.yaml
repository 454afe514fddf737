# An update is out of support from the day on which the second one after it was released. The post says so of CU13, and keeps CU14.
matrix: exchange-2019-cu15.superseded-2019
document: exchange-2019-cu15
section: Supportability
words: "[the latest cumulative update or the one before it]"
unlisted: holds
unlisted_why: An update is supported until later ones replace it.
columns: [workload.cumulative_update]
rows:
  - {id: rtm, workload.cumulative_update: 0, from: "2019-06-18", listed: false}
  - {id: cu1, workload.cumulative_update: 1, from: "2019-09-17", listed: false}
  - {id: cu2, workload.cumulative_update: 2, from: "2019-12-17", listed: false}
  - {id: cu3, workload.cumulative_update: 3, from: "2020-03-17", listed: false}
  - {id: cu4, workload.cumulative_update: 4, from: "2020-06-16", listed: false}
  - {id: cu5, workload.cumulative_update: 5, from: "2020-09-15", listed: false}
  - {id: cu6, workload.cumulative_update: 6, from: "2020-12-15", listed: false}
  - {id: cu7, workload.cumulative_update: 7, from: "2021-03-16", listed: false}
  - {id: cu8, workload.cumulative_update: 8, from: "2021-06-29", listed: false}
  - {id: cu9, workload.cumulative_update: 9, from: "2021-09-28", listed: false}
  - {id: cu10, workload.cumulative_update: 10, from: "2022-04-20", listed: false}
  - {id: cu11, workload.cumulative_update: 11, from: "2023-05-03", listed: false}
  - {id: cu12, workload.cumulative_update: 12, from: "2024-02-13", listed: false}
  - {id: cu13, workload.cumulative_update: 13, from: "2025-02-10", listed: false}
