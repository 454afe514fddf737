# The end of Mainstream support for each release of Exchange.
matrix: microsoft-lifecycle-data.exchange-mainstream
document: microsoft-lifecycle-data
section: supportDates of each product
words: "[each product with the day on which its Mainstream support ends]"
unlisted: fails
unlisted_why: The table is used only for these releases.
columns: [workload.release]
rows:
  - {id: exchange-2003, workload.release: "2003", until: "2009-04-14"}
  - {id: exchange-2007, workload.release: "2007", until: "2012-04-10"}
  - {id: exchange-2010, workload.release: "2010", until: "2015-01-13"}
  - {id: exchange-2013, workload.release: "2013", until: "2018-04-10"}
  - {id: exchange-2016, workload.release: "2016", until: "2020-10-13"}
  - {id: exchange-2019, workload.release: "2019", until: "2024-01-09"}
