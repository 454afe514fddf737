# What was published about Exchange 5.5 shortly before its end of support.
matrix: chitpro-2005-10-25.releases
document: chitpro-2005-10-25
section: article
words: "[Extended support of Exchange 5.5 ends with the year 2005]"
unlisted: fails
unlisted_why: The table is used only for these releases.
columns: [workload.release]
rows:
  - {id: exchange-5.5, workload.release: "5.5", until: "2005-12-31"}
