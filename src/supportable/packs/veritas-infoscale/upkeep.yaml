# What keeps this pack right; it decides nothing. docs/authoring.md says how it is used.

# Looked for and not found. Where one turns up, encode it and take the entry out.
looked_for:
  - text: >-
      the release notes, compatibility lists and support periods of InfoScale and Cluster Server (only individual pages of old guides were
      accessible)
    day: "2026-12-26"
    about: {cluster.service: veritas-cluster-server}
