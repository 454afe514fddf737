matrix: patroni-releases.versions
document: patroni-releases
section: Versions 1.6.0 to 4.0.7
words: "[the version that first names a release of PostgreSQL]"
unlisted: unknown
unlisted_why: The release notes do not say how an older Patroni behaves with a newer PostgreSQL.
columns: [workload.release, cluster.version]
rows:
  - {id: "12", workload.release: {at_most: postgresql-12}, cluster.version: {at_least: "1.6"}}
  - {id: "13", workload.release: postgresql-13, cluster.version: {at_least: "2.0"}}
  - {id: "14", workload.release: postgresql-14, cluster.version: {at_least: "2.1"}}
  - {id: "15", workload.release: postgresql-15, cluster.version: {at_least: "2.1.5"}}
  - {id: "16", workload.release: postgresql-16, cluster.version: {at_least: "3.0.3"}}
  - {id: "17", workload.release: postgresql-17, cluster.version: {at_least: "4.0"}}
  - {id: "18", workload.release: postgresql-18, cluster.version: {at_least: "4.0.7"}}
