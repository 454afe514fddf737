# Which forest functional levels each release accepts, by the revision of November 2025.
matrix: exchange-matrix.forest-level
document: exchange-supportability-matrix
section: Supported Active Directory environments
words: "[column heading: Forest Functional Levels]"
unlisted: fails
unlisted_why: The table lists the supported environments; the previous revision marks the rest "Not supported".
columns: [workload.release, directory.forest_functional_level]
rows:
  - {id: all, directory.forest_functional_level: [windows-server-2012-r2, windows-server-2016]}
  - {id: 2016-only, workload.release: "2016", directory.forest_functional_level: windows-server-2012}
