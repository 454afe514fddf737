# Words for the releases of PostgreSQL.

phrases:
  - {say: ["pg {=(9.6|10|11|12|13|14|15|16|17|18)}"], reads_as: postgresql}
  - {say: ["{=version} {version}", "{=(postgres|postgresql) {version} to} {version}"], when: {workload.product: postgresql}, unless: ["(patroni|paf|etcd|{nodes.os.release}) version"], release_of: postgresql}
