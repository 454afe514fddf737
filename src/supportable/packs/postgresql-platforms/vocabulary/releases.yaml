# Phrases for the releases of PostgreSQL.

phrases:
  - {say: ["{=pg} {version} {!<machine>}"], release_of: postgresql}
  - {say: ["pg {={workload.release=postgresql}}"], sets: {}}
  - {say: ["{=version} {version}", "{=(postgres|postgresql) {version} to} {version}"], when: {workload.product: postgresql}, unless: ["(patroni|paf|etcd|{nodes.os.release}) version"], release_of: postgresql}
