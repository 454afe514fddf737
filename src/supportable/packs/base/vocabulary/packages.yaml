# Whose package a database is.

context: {workload.product: [postgresql, mariadb, mysql]}
phrases:
  - say: ["(distribution|distro) [s] package"]
    sets: {workload.distribution_package: true}
    matches: ["PostgreSQL 13 (distribution's package) on RHEL 9"]
  - say: ["vendor [s] package"]
    sets: {workload.distribution_package: false}
    matches: ["PostgreSQL 13 (vendor's package) on RHEL 9"]
