# What keeps this pack right; it decides nothing. docs/authoring.md says how it is used.

# Looked for and not found. Where one turns up, encode it and take the entry out.
looked_for:
  - text: PostgreSQL project documentation on this cluster software
    day: "2026-12-25"
    about: {workload.product: postgresql, cluster.service: [mscs, veritas-cluster-server, lifekeeper, serviceguard, expresscluster]}
