# The release of a version number; values.yaml has the numbers among the names of each release.

derived:
  - when: {workload.product: oracle-database, workload.version: {at_least: "18", below: "19"}}
    then: {workload.release: oracle-database-18c}
    why: the version number identifies the release
    formerly: the version begins with the release
  - when: {workload.product: oracle-database, workload.version: {at_least: "19", below: "20"}}
    then: {workload.release: oracle-database-19c}
    why: the version number identifies the release
    formerly: the version begins with the release
  - when: {workload.product: oracle-database, workload.version: {at_least: "21", below: "22"}}
    then: {workload.release: oracle-database-21c}
    why: the version number identifies the release
    formerly: the version begins with the release
  - when: {workload.product: oracle-database, workload.version: {at_least: "23", below: "24"}}
    then: {workload.release: oracle-database-26ai}
    why: the version number identifies the release
    formerly: the version begins with the release
