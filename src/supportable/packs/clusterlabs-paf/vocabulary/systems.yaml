# Phrases for the PAF agent, and what questions about it imply.

context: {workload.product: postgresql}

phrases:
  - {say: ["(paf|pgsqlms)", "automatic failover paf"], sets: {cluster.service: pacemaker}}
  # The project is responsible for its releases, not for cluster software.
  - {say: ["[by] postgresql (project|community)"], near: ["{=(paf|pacemaker|patroni)}"], unless: ["(version|release|still)"], unknown: true}

implied:
  - {near: ["{=(paf|pgsqlms)}"], unless: ["(microsoft|broadcom|canonical|red-hat|suse)"], alone: [paf-readme.releases]}
