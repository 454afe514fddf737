# What keeps this pack right; it decides nothing. docs/authoring.md says how it is used.

# Looked for and not found. Where one turns up, encode it and take the entry out.
looked_for:
  - text: Google's guides to SQL Server clusters on Compute Engine
    day: "2026-12-25"
    about: {nodes.cloud: google-cloud, workload.product: sql-server}
