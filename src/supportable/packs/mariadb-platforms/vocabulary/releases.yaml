# Phrases for the releases of MariaDB.

phrases:
  - {say: ["{=version} {version}", "{=mariadb {version} to} {version}"], when: {workload.product: mariadb}, release_of: mariadb}
  # MariaDB Enterprise Server has a life cycle of its own.
  - {say: ["{=mariadb [{version}]} enterprise [server]"], unknown: true}
