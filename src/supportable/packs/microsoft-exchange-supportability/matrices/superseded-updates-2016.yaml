# An update is out of support from the day on which the second one after it was released. In the Extended phase only the latest counts; since when
# that was applied the post does not say, so CU22 of 2016 is ruled out from the day on which the issuer's Health Checker did so (commit aae85c1cbf9d).
matrix: exchange-2019-cu15.superseded-2016
document: exchange-2019-cu15
section: Supportability
words: "[the latest cumulative update or the one before it]"
unlisted: holds
unlisted_why: An update is supported until later ones replace it.
columns: [workload.cumulative_update]
rows:
  - {id: rtm, workload.cumulative_update: 0, from: "2016-06-21", listed: false}
  - {id: cu1, workload.cumulative_update: 1, from: "2016-09-20", listed: false}
  - {id: cu2, workload.cumulative_update: 2, from: "2016-12-13", listed: false}
  - {id: cu3, workload.cumulative_update: 3, from: "2017-03-21", listed: false}
  - {id: cu4, workload.cumulative_update: 4, from: "2017-06-27", listed: false}
  - {id: cu5, workload.cumulative_update: 5, from: "2017-09-19", listed: false}
  - {id: cu6, workload.cumulative_update: 6, from: "2017-12-19", listed: false}
  - {id: cu7, workload.cumulative_update: 7, from: "2018-03-20", listed: false}
  - {id: cu8, workload.cumulative_update: 8, from: "2018-06-19", listed: false}
  - {id: cu9, workload.cumulative_update: 9, from: "2018-10-16", listed: false}
  - {id: cu10, workload.cumulative_update: 10, from: "2019-02-12", listed: false}
  - {id: cu11, workload.cumulative_update: 11, from: "2019-06-18", listed: false}
  - {id: cu12, workload.cumulative_update: 12, from: "2019-09-17", listed: false}
  - {id: cu13, workload.cumulative_update: 13, from: "2019-12-17", listed: false}
  - {id: cu14, workload.cumulative_update: 14, from: "2020-03-17", listed: false}
  - {id: cu15, workload.cumulative_update: 15, from: "2020-06-16", listed: false}
  - {id: cu16, workload.cumulative_update: 16, from: "2020-09-15", listed: false}
  - {id: cu17, workload.cumulative_update: 17, from: "2020-12-15", listed: false}
  - {id: cu18, workload.cumulative_update: 18, from: "2021-03-16", listed: false}
  - {id: cu19, workload.cumulative_update: 19, from: "2021-06-29", listed: false}
  - {id: cu20, workload.cumulative_update: 20, from: "2021-09-28", listed: false}
  - {id: cu21, workload.cumulative_update: 21, from: "2022-04-20", listed: false}
  - {id: cu22, workload.cumulative_update: 22, from: "2023-01-11", listed: false}
