# What keeps this pack right; it decides nothing. docs/authoring.md says how it is used.

# Looked for and not found. Where one turns up, encode it and take the entry out.
looked_for:
  - text: Fujitsu's list of operating systems for PRIMECLUSTER, and its guides after 4.5
    day: "2026-12-25"
    about: {cluster.service: primecluster}
